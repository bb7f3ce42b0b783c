package io.aplomb.system;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.SystemTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the introductory demonstration. */
@Timeout(600)
@SystemTest
class DemoTest {
    private static final int LIMIT_S = 480;
    private static final Pattern PROOF =
            Pattern.compile("acknowledged=([0-9]+) kept=[0-9]+ lost=0 twice=0");

    @TempDir private Path directory;
    @TempDir private Path programs;

    @Test
    void demo_playedOnce_losesNoRegistration() throws Exception {
        String output = playOnce(System.getenv("PATH"));
        assertThat(output)
                .contains(
                        "An application server dies",
                        "A balancer dies",
                        "The daemon dies",
                        "The database dies",
                        "the replica on tomcat2 is the primary",
                        "tomcat1 is a replica",
                        "the replica on tomcat1 is the primary",
                        "A cable is pulled",
                        "A machine loses its power",
                        "both balancers serve the home page from their caches")
                .doesNotContain("WRONG");
        assertThat(output).doesNotContain("runs on loopback addresses");
        assertNoRegistrationLost(output);
    }

    @Test
    void demo_withoutNamespacePrivileges_runsOnLoopback() throws Exception {
        String output = playOnce(pathWithoutNamespaces());
        assertThat(output)
                .containsSubsequence(
                        "The demo runs on loopback addresses",
                        "reason: this user may not create network namespaces",
                        "left out: VRRP",
                        "left out: automatic restarts",
                        "left out: the replica of the database",
                        "left out: pulling a cable",
                        "An application server dies",
                        "the balancer sends students to the other three",
                        "all four Tomcats serve",
                        "A balancer dies",
                        "haproxy2 has the address of the site and serves",
                        "haproxy1, which has the higher priority, has the address back",
                        "The database dies",
                        "the demo has started it again",
                        "A balancer hangs",
                        "haproxy2 has the address and serves",
                        "haproxy1 has the address back",
                        "A machine loses its power",
                        "the two Tomcats on tomcat1",
                        "all four Tomcats serve",
                        "both balancers serve the home page from their caches",
                        "Done: no registration was lost")
                .doesNotContain("WRONG", "the cluster has");
        assertNoRegistrationLost(output);
    }

    @Test
    void demo_applicationNotBuilt_failsWithBuildCommand() throws Exception {
        Process demo =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Daplomb.program=" + directory.resolve("aplomb"),
                                "-jar",
                                Launcher.built().resolveSibling("app/target/aplomb.jar").toString(),
                                "demo",
                                "--once")
                        .start();
        try (BufferedReader errors = demo.errorReader()) {
            assertThat(errors.readAllAsString())
                    .contains(
                            "the example application is not built",
                            "./mvnw -Pjar -pl examples/progres package");
        }
        assertThat(demo.waitFor()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void demo_killedWhileItStarts_leavesNothing(boolean onLoopback) throws Exception {
        Process demo =
                builder(onLoopback ? pathWithoutNamespaces() : System.getenv("PATH")).start();
        List<ProcessHandle> children;
        try (BufferedReader output = demo.inputReader()) {
            assertThat(output.lines().anyMatch(line -> line.contains("tomcat2 has booted")))
                    .isTrue();
            children = demo.descendants().toList();
        } finally {
            var _ = demo.destroyForcibly();
        }
        assertThat(children).hasSizeGreaterThanOrEqualTo(5);
        for (ProcessHandle child : children) {
            var _ = child.onExit().get(LIMIT_S, SECONDS);
        }
        try (var left = Files.list(directory)) {
            assertThat(left).as("directories of the demonstration").isEmpty();
        }
    }

    private static void assertNoRegistrationLost(String output) {
        Matcher proof = PROOF.matcher(output);
        assertThat(proof.find()).as(output).isTrue();
        assertThat(Integer.parseInt(proof.group(1))).as("registrations").isGreaterThan(50);
    }

    /** Returns a search path in which {@code unshare} always fails. */
    private String pathWithoutNamespaces() throws IOException {
        var _ = Files.createSymbolicLink(programs.resolve("unshare"), Path.of("/bin/false"));
        return programs + ":" + System.getenv("PATH");
    }

    /** Returns a process builder whose temporary files go to the test's directory. */
    private ProcessBuilder builder(String path) {
        ProcessBuilder builder =
                new ProcessBuilder(Launcher.built().toString(), "demo", "--once")
                        .redirectErrorStream(true);
        builder.environment().put("PATH", path);
        // The demo runs its daemons as a user would.
        builder.environment().remove("APLOMB_DAEMON_CACHE");
        builder.environment().put("APLOMB_JAVA_OPTS", "-Djava.io.tmpdir=" + directory);
        // The embedded programs, which clone without pg_basebackup. Other tests use Debian's.
        Path embedded =
                Launcher.built().resolveSibling("examples/progres/target/platform/postgresql/bin");
        builder.environment().put("PROGRES_POSTGRESQL", embedded.toString());
        return builder;
    }

    private String playOnce(String path) throws Exception {
        Path log = directory.resolve("demo.log");
        Process demo = builder(path).redirectOutput(log.toFile()).start();
        boolean ended = demo.waitFor(LIMIT_S, SECONDS);
        demo.destroy();
        String output = Files.readString(log);
        assertThat(ended).as(output).isTrue();
        assertThat(demo.exitValue()).as(output).isZero();
        return output;
    }
}
