package io.aplomb.system.lab;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.ShellQuoting;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the introductory demonstration. */
@Timeout(600)
@RunsClusters
class DemoTest {
    @TempDir private Path directory;
    @TempDir private Path programs;

    /** .ci/clean-root runs the demo as an ordinary user. */
    @Test
    void demo_asRootBelowAPrivateDirectory_appliesThePlatformFile_andPassesItsDrill(
            @TempDir Path home) throws Exception {
        RequiredPrivileges.root();
        String output = DemoRun.belowPrivateDirectory(directory, home).play();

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
                .doesNotContain("WRONG", "because of a bug");
        assertThat(output.substring(output.indexOf("== Result")))
                .hasLineCount(10)
                .contains("cut the power of tomcat2", "Passed: no registration was lost");
        // The other events fail no request only if they are handled in time; see DemoSoak.
        assertThat(DemoRun.failedRequests(output, "kill progres-tomcat1-8080")).as(output).isZero();
    }

    @Test
    void demo_withoutNamespacePrivileges_showsTheLoadBalancers_andTheSudoCommand()
            throws Exception {
        Files.createSymbolicLink(programs.resolve("unshare"), Path.of("/bin/false"));
        ProcessBuilder builder = DemoRun.asRoot(directory).builder();
        // Root is not advised to use sudo.
        builder.command()
                .addAll(
                        0,
                        List.of(
                                RequiredTool.path("unshare").toString(),
                                "--map-user=1000",
                                "--map-group=1000"));
        builder.environment().put("PATH", programs + ":" + System.getenv("PATH"));
        Process demo = builder.start();
        try (BufferedReader output = demo.inputReader()) {
            assertThat(output.readAllAsString())
                    .contains(
                            "may not create network namespaces",
                            "sudo %s demo"
                                    .formatted(ShellQuoting.quoted(Launcher.built().toString())),
                            "Left out: ")
                    .containsPattern("the loss of the load balancer rp1 +0 of \\d+ +web[23]");
        }
        assertThat(demo.waitFor()).isZero();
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

    @Test
    void demo_killedWhileItStarts_leavesNothing() throws Exception {
        Process demo = DemoRun.asRoot(directory).builder().start();
        List<ProcessHandle> children;
        try (BufferedReader output = demo.inputReader()) {
            assertThat(output.lines().anyMatch(line -> line.contains("tomcat2 has booted")))
                    .isTrue();
            children = demo.descendants().toList();
        } finally {
            demo.destroyForcibly();
        }
        assertThat(children).hasSizeGreaterThanOrEqualTo(5);
        for (ProcessHandle child : children) {
            child.onExit().get(DemoRun.LIMIT_S, SECONDS);
        }
        try (var left = Files.list(directory)) {
            assertThat(left).as("directories of the demonstration").isEmpty();
        }
    }
}
