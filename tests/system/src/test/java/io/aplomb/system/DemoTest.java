package io.aplomb.system;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the introductory demonstration. */
@Timeout(600)
class DemoTest {
    private static final int LIMIT_S = 480;
    private static final Pattern PROOF =
            Pattern.compile("acknowledged=([0-9]+) kept=[0-9]+ lost=0 twice=0");

    @TempDir private Path directory;

    @Test
    void demo_playedOnce_losesNoRegistration() throws Exception {
        String output = playOnce(System.getenv("PATH"));
        assertThat(output)
                .contains(
                        "An application server dies",
                        "A balancer dies",
                        "The database dies",
                        "A cable is pulled",
                        "A machine loses its power")
                .doesNotContain("WRONG");
        Matcher proof = PROOF.matcher(output);
        assertThat(proof.find()).as(output).isTrue();
        assertThat(Integer.parseInt(proof.group(1))).as("registrations").isGreaterThan(50);
    }

    @Test
    void demo_withoutNamespacePrivileges_runsOnLoopback() throws Exception {
        var _ = Files.createSymbolicLink(directory.resolve("unshare"), Path.of("/bin/false"));
        assertThat(playOnce(directory + ":" + System.getenv("PATH")))
                .contains(
                        "the small demonstration",
                        "their adverts over UDP",
                        "lb2 has taken the address over");
    }

    @Test
    void demo_killedWhileItStarts_leavesNothing() throws Exception {
        Process demo = builder(System.getenv("PATH")).start();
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

    /** Returns a process builder whose temporary files go to the test's directory. */
    private ProcessBuilder builder(String path) {
        ProcessBuilder builder =
                new ProcessBuilder(Launcher.built().toString(), "demo", "--once")
                        .redirectErrorStream(true);
        builder.environment().put("PATH", path);
        builder.environment().put("APLOMB_JAVA_OPTS", "-Djava.io.tmpdir=" + directory);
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
