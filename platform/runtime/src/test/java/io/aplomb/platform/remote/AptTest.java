package io.aplomb.platform.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.testkit.Executables;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the scripts with the real apt, on an empty system whose only source is a directory. */
class AptTest {
    private static final String PACKAGES =
            String.join(
                    "\n",
                    entry("mariadb-server", "1:12.3.2-1", "Depends: perl"),
                    entry("perl", "5.40.1-6", "Provides: libjson-pp-perl"),
                    entry("client", "1", "Conflicts: mariadb-server\nRecommends: mysql-server"));

    @TempDir private Path root;
    private Ssh ssh;

    private static String entry(String name, String version, String relations) {
        return "Package: %s\nVersion: %s\nArchitecture: all\nFilename: a.deb\nSize: 1\n%s\n"
                .formatted(name, version, relations);
    }

    @BeforeEach
    void createSystem() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/apt-get")), "this system has no apt");
        for (String each :
                List.of(
                        "etc/apt/apt.conf.d",
                        "etc/apt/preferences.d",
                        "var/lib/apt/lists/partial",
                        "var/cache/apt/archives/partial",
                        "source")) {
            Files.createDirectories(root.resolve(each));
        }
        Files.writeString(root.resolve("source/Packages"), PACKAGES);
        setSource("source");
        Path configuration =
                Files.writeString(
                        root.resolve("apt.conf"),
                        """
                        Dir "%s";
                        Dir::State::status "%s";
                        APT::Update::Post-Invoke { "touch %1$s/hook"; };
                        """
                                .formatted(root, Files.createFile(root.resolve("status"))));
        program("ssh", "while [ \"$1\" != -- ]; do shift; done; exec sh -c \"$3\"");
        program("id", "echo 0");
        program("sleep", "touch \"$0.called\"; exec /bin/sleep 1");
        ssh =
                new Ssh(
                        "n1",
                        "n1",
                        Map.of(
                                "PATH",
                                root + ":" + System.getenv("PATH"),
                                "APT_CONFIG",
                                configuration.toString()));
    }

    private void setSource(String directory) throws IOException {
        Files.writeString(
                root.resolve("etc/apt/sources.list"),
                "deb [trusted=yes] copy:%s ./\n".formatted(root.resolve(directory)));
    }

    private void program(String name, String script) throws IOException {
        Executables.make(Files.writeString(root.resolve(name), "#!/bin/sh\n" + script));
    }

    private String shell(String line) throws IOException, InterruptedException {
        return ssh.output(Ssh.script(Apt.PATIENTLY + line, List.of()), Ssh.Input.NONE);
    }

    @Test
    void offer_withoutLists_hasTheCandidates_andChangesNothing() throws Exception {
        Apt.Offer offer = new Apt(ssh).offer(List.of("mariadb-server", "libjson-pp-perl"));

        assertThat(offer.candidate("mariadb-server")).contains("1:12.3.2-1");
        assertThat(offer.candidate("libjson-pp-perl")).isPresent();
        assertThat(offer.includes("perl")).isTrue();
        assertThat(offer.conflict()).isEmpty();
        assertThat(offer.failure()).isEmpty();
        assertThat(root.resolve("var/lib/apt/lists")).isDirectoryNotContaining("glob:**/*_*");
        assertThat(root.resolve("hook")).doesNotExist();
    }

    @Test
    void offer_forWhatTheSourcesLack_hasNoCandidate() throws Exception {
        List<String> names = List.of("mysql-server", "absent", "p.rl");

        Apt.Offer offer = new Apt(ssh).offer(names);

        assertThat(names).allMatch(name -> offer.candidate(name).isEmpty());
    }

    @Test
    void offer_withAConflictOrABrokenSource_hasTheReason() throws Exception {
        assertThat(new Apt(ssh).offer(List.of("client", "mariadb-server")).conflict())
                .hasValueSatisfying(
                        text -> assertThat(text).containsPattern("Conflicts:? mariadb-server"));

        setSource("absent");
        assertThat(new Apt(ssh).offer(List.of("perl")).failure())
                .hasValueSatisfying(text -> assertThat(text).contains("absent"));
    }

    @Test
    void update_whileTheListsAreLocked_waitsForTheLock() throws Exception {
        FutureTask<String> update = new FutureTask<>(() -> shell("patiently apt-get -q update"));
        try (FileChannel file =
                        FileChannel.open(
                                root.resolve("var/lib/apt/lists/lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            assertThatThrownBy(() -> shell("LC_ALL=C apt-get -o DPkg::Lock::Timeout=600 update"))
                    .hasMessageContaining("Could not get lock");
            assertThat(new Apt(ssh).offer(List.of("perl")).candidate("perl")).isPresent();

            Thread.startVirtualThread(update);
            Polling.await(
                    "apt has met the lock",
                    () -> Files.exists(root.resolve("sleep.called")),
                    () -> "");
        }

        assertThat(update.get()).contains("Packages");
        assertThat(root.resolve("var/lib/apt/lists")).isDirectoryContaining("glob:**/*_Packages*");
    }

    @Test
    void update_withAnotherError_failsAtOnce() throws Exception {
        setSource("absent");

        assertThatThrownBy(() -> shell("patiently apt-get -q update; echo installed"))
                .hasMessageContaining("E: ");
        assertThat(root.resolve("sleep.called")).doesNotExist();
    }
}
