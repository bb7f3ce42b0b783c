package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code aplomb:Filesystem} with in-memory file systems. */
@Timeout(120)
@SystemTest
class FilesystemAgentTest {

    private static final AgentName NAME = new AgentName("aplomb", null, "Filesystem");

    @TempDir Path home;
    private ExecutorFixture fixture;
    private Path mountPoint;
    private final Map<String, String> parameters = new HashMap<>();

    @BeforeEach
    void open() throws IOException {
        RequiredPrivileges.root();
        fixture = new ExecutorFixture(home, home.resolve("ocf"));
        mountPoint = home.resolve("mnt");
        parameters.putAll(
                Map.of(
                        "device", "aplomb-test",
                        "directory", mountPoint.toString(),
                        "fstype", "tmpfs",
                        "options", "size=1m,mode=755"));
    }

    @AfterEach
    void close() throws Exception {
        if (mountPoint != null) {
            run("stop");
            fixture.close();
        }
    }

    private OperationResult run(String operation) throws InterruptedException {
        return fixture.run("fs", NAME, operation, parameters);
    }

    @Test
    void fileSystem_isMountedAndUnmounted() throws Exception {
        assertThat(run("monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(run("start").succeeded()).isTrue();
        assertThat(Mounts.read().at(mountPoint).orElseThrow().type()).isEqualTo("tmpfs");
        assertThat(run("start").succeeded()).as("again").isTrue();
        parameters.put("OCF_CHECK_LEVEL", "20");
        assertThat(run("monitor").rc()).isZero();
        assertThat(mountPoint.resolve(".aplomb-fs")).exists();
        assertThat(run("stop").succeeded()).isTrue();
        assertThat(Mounts.read().at(mountPoint)).isEmpty();
        assertThat(run("monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(run("stop").succeeded()).as("again").isTrue();
    }

    @Test
    void stop_killsItsUsers_andUnmountsNestedMounts() throws Exception {
        assertThat(run("start").succeeded()).isTrue();
        Path inner = mountPoint.resolve("inner dir");
        Files.createDirectories(inner);
        Process mount =
                new ProcessBuilder("mount", "-t", "tmpfs", "aplomb-inner", inner.toString())
                        .start();
        assertThat(mount.waitFor()).isZero();
        Process user = new ProcessBuilder("sleep", "1000").directory(inner.toFile()).start();
        assertThat(run("stop").succeeded()).isTrue();
        assertThat(user.waitFor()).as("ended by SIGTERM").isEqualTo(128 + 15);
        assertThat(Mounts.read().under(mountPoint)).isEmpty();
    }

    @Test
    void stop_afterAChangeOfTheDirectory_unmountsTheFormerOne() throws Exception {
        assertThat(run("start").succeeded()).isTrue();

        parameters.put("directory", home.resolve("other").toString());
        boolean stopped = run("stop").succeeded();
        parameters.put("directory", mountPoint.toString());

        assertThat(stopped).isTrue();
        assertThat(Mounts.read().at(mountPoint)).isEmpty();
    }

    @Test
    void stop_withoutForceUnmount_reportsItsUsers() throws Exception {
        parameters.put("force_unmount", "false");
        assertThat(run("start").succeeded()).isTrue();
        Process user = new ProcessBuilder("sleep", "1000").directory(mountPoint.toFile()).start();
        OperationResult refused = run("stop");
        assertThat(refused.rc()).isEqualTo(Ocf.GENERIC_ERROR);
        assertThat(refused.exitReason()).endsWith("in use by [" + user.pid() + "]");
        user.destroyForcibly();
        assertThat(user.waitFor()).isPositive();
        assertThat(run("stop").succeeded()).isTrue();
    }

    @Test
    void mountPointInAnotherAccountsDirectory_isRefused() throws Exception {
        Path foreign = Files.createDirectory(home.resolve("foreign"));
        Files.setAttribute(foreign, "unix:uid", 65534);
        parameters.put("directory", foreign.resolve("mnt").toString());
        assertThat(run("start").exitReason()).contains("could replace");
        assertThat(foreign).isEmptyDirectory();
    }

    @Test
    void fileSystemOfAnotherAccount_isProbedAndUnmountedWithoutFollowingLinks() throws Exception {
        Files.setAttribute(home, "unix:mode", 0755);
        parameters.put("options", "size=1m,mode=755,uid=65534");
        assertThat(run("start").succeeded()).isTrue();
        Path victim = Files.writeString(home.resolve("victim"), "kept");
        Files.createSymbolicLink(mountPoint.resolve(".aplomb-fs"), victim);
        parameters.put("OCF_CHECK_LEVEL", "20");
        assertThat(run("monitor").rc()).isZero();
        assertThat(victim).hasContent("kept");

        String inner = Files.createDirectory(mountPoint.resolve("inner")).toString();
        assertThat(new ProcessBuilder("mount", "-t", "tmpfs", "inner", inner).start().waitFor())
                .isZero();
        assertThat(run("stop").succeeded()).isTrue();
        assertThat(Mounts.read().under(mountPoint)).isEmpty();
    }

    @Test
    void missingDevice_isNotInstalled() throws Exception {
        parameters.put("device", "/dev/no-such-device");
        parameters.put("fstype", "ext4");
        OperationResult result = run("start");
        assertThat(result.rc()).isEqualTo(Ocf.NOT_INSTALLED);
        assertThat(result.exitReason()).isEqualTo("/dev/no-such-device does not exist");
    }

    @Test
    void linesOfMountinfo_areReadWithTheirEscapes() {
        assertThat(
                        Mounts.parse(
                                "36 35 98:0 /mnt1 /mnt\\0402 rw,noatime master:1 - ext3 /dev/a\\011b"
                                        + " rw"))
                .contains(
                        new Mounts.Mount(
                                Path.of("/mnt 2"), "ext3", "/dev/a\tb", 36, 35, "98:0", false));
        assertThat(Mounts.parse("36 35 98:0 /")).isEmpty();
    }
}
