package io.aplomb.system;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.SystemTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the introductory demonstration. */
@Timeout(600)
@SystemTest
class DemoTest {
    @TempDir private Path directory;
    @TempDir private Path programs;

    @Test
    void demo_withoutRootOrPackages_appliesThePlatformFile_andPassesItsDrill() throws Exception {
        String output = DemoRun.withoutRoot(directory).play();

        assertThat(output)
                .containsSubsequence(
                        "left out: shared files on GlusterFS; to get them, ",
                        "run as root",
                        "set up the database on tomcat2, tomcat1",
                        "The platform is up",
                        "is the console",
                        "move the primary from",
                        "move the address from",
                        "kill progres-tomcat1-8080",
                        "kill the balancer on",
                        "kill the primary on",
                        "cut the power of tomcat2",
                        "Passed: the platform recovered from 6 event(s), and lost no acknowledged write")
                .doesNotContain("WRONG", "runs on loopback addresses");
        // The other events fail no request only if they are handled in time; see DemoSoak.
        assertThat(DemoRun.failedRequests(output, "kill progres-tomcat1-8080")).as(output).isZero();
    }

    @Test
    void demo_withoutNamespacePrivileges_runsOnLoopback() throws Exception {
        String output = withoutNamespaces().play();
        assertThat(output)
                .containsSubsequence(
                        "The demo runs on loopback addresses",
                        "reason: this user may not create network namespaces",
                        "left out: the platform file and its drill",
                        "left out: automatic restarts",
                        "left out: the replica of the database",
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
                (onLoopback ? withoutNamespaces() : DemoRun.asRoot(directory)).builder().start();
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
            var _ = child.onExit().get(DemoRun.LIMIT_S, SECONDS);
        }
        try (var left = Files.list(directory)) {
            assertThat(left).as("directories of the demonstration").isEmpty();
        }
    }

    /** Returns a demo for which {@code unshare} always fails. */
    private DemoRun withoutNamespaces() throws IOException {
        var _ = Files.createSymbolicLink(programs.resolve("unshare"), Path.of("/bin/false"));
        DemoRun run = DemoRun.asRoot(directory);
        run.builder().environment().put("PATH", programs + ":" + System.getenv("PATH"));
        return run;
    }
}
