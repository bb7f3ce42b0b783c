package io.aplomb.system.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.DocumentedFile;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/guides/doctor.md, applying and undoing its fixes, on a machine with its own network
 * and /etc.
 */
@Timeout(200)
@SystemTest
@RunsConcurrently
class DoctorTest {
    private static final String PAGE = "docs/guides/doctor.md";
    private static final int LIMIT_S = 180;

    /**
     * Lists the machine's files before and after. The shadow tools keep a backup of the file they
     * last changed.
     */
    private static final String MACHINE =
            """
            hostname lb1
            cp -a /etc etc
            trap 'umount -l /etc; rm -rf etc' EXIT
            mount --make-rprivate /
            mount --bind etc /etc
            mkdir -p /etc/haproxy /etc/aplomb
            rm -rf /etc/keepalived
            cp haproxy.cfg /etc/haproxy/
            cp system.conf /etc/aplomb/
            nft 'table inet filter { chain input { type filter hook input priority 0; policy drop; }; }'
            state() {
                hostname
                find /etc -type f ! -name '*-' -exec sha256sum {} + | sort
                cat /proc/sys/net/ipv4/ip_nonlocal_bind
                nft list ruleset
            }
            state > before
            aplomb doctor > sick || true
            aplomb system diff > diff
            aplomb system apply
            aplomb system diff > rest
            aplomb doctor > well
            echo 'bind' >> /etc/haproxy/haproxy.cfg
            state > applied
            ! aplomb system apply 2> refused
            state | cmp applied -
            cp haproxy.cfg /etc/haproxy/
            aplomb system undo
            state > after
            """;

    @TempDir private Path directory;

    @Test
    void pageIsFollowed_machineIsHealthyAndThenRestored() throws Exception {
        RequiredPrivileges.root();
        for (String tool : List.of("unshare", "nft", "useradd")) {
            RequiredTool.path(tool);
        }
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        write("haproxy.cfg", DocumentedFile.text(PAGE, "/etc/haproxy/haproxy.cfg"));
        write(
                "system.conf",
                "hostname balancer1\nopen tcp 9100\nhost 10.0.0.9 backup\nuser checks\n");
        write("machine.sh", MACHINE);

        ProcessBuilder builder =
                new ProcessBuilder(
                                "unshare", "--net", "--mount", "--uts", "sh", "-eu", "machine.sh")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("said").toFile());
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("APLOMB_STATE", directory.resolve("state/cluster").toString());
        builder.environment().put("LANG", "C.UTF-8");
        // eight short runs: the optimizing compiler costs more time than it saves
        builder.environment().put("APLOMB_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        Process machine = builder.start();
        boolean ended = machine.waitFor(LIMIT_S, TimeUnit.SECONDS);
        machine.destroyForcibly();

        assertThat(ended && machine.exitValue() == 0).as(read("said")).isTrue();
        assertThat(read("sick")).contains(shown());
        assertThat(read("diff"))
                .contains("+balancer1", "+net.ipv4.ip_nonlocal_bind = 1", "+10.0.0.9 backup");
        assertThat(read("rest")).isEmpty();
        assertThat(read("well")).contains("errors: 0");
        assertThat(read("refused")).contains("/etc/haproxy/haproxy.cfg:11:");
        assertThat(read("after")).isEqualTo(read("before"));
    }

    /** Returns the doctor output that the page shows. */
    private static String shown() throws Exception {
        String page = Files.readString(ProjectDirectory.root().resolve(PAGE));
        String start = "$ aplomb doctor\n";
        String answer = page.substring(page.indexOf(start) + start.length());
        String block = answer.substring(0, answer.indexOf("```"));
        assertThat(block).contains("nonlocal-bind");
        return block;
    }

    private void write(String name, String text) throws Exception {
        Files.writeString(directory.resolve(name), text);
    }

    private String read(String name) throws Exception {
        return Files.readString(directory.resolve(name));
    }
}
