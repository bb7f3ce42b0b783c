package io.aplomb.system.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.system.DocumentedFile;
import io.aplomb.system.Launcher;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests {@code aplomb lab} as described in docs/getting-started/lab.md. */
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@SystemTest
class LabCommandTest {
    private static final String PAGE = "docs/getting-started/lab.md";
    private static final int LIMIT_S = 180;

    private static final int NOBODY = 65534;

    /** Command prefix for running as an unprivileged user. */
    private static final List<String> NO_RIGHTS =
            List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups");

    /** Runs a command where directories and a file are mounted below those that a lab overlays. */
    private static final String WITH_MOUNTS =
            """
            mount -t tmpfs -o mode=755 tmpfs /var/log
            mkdir '/var/log/a b' /var/log/private
            mount -t tmpfs -o mode=700 tmpfs /var/log/private
            mount -t tmpfs -o mode=755 tmpfs '/var/log/a b'
            mkdir '/var/log/a b/c'
            mount -t tmpfs tmpfs '/var/log/a b/c'
            echo host >'/var/log/a b/c/file'
            chmod -R a+rX '/var/log/a b'
            mount --bind /etc/passwd /etc/passwd
            exec "$@"
            """;

    private static final Pattern PUBLISHED = Pattern.compile("http://127\\.0\\.0\\.1:\\d+/");

    @TempDir private Path directory;

    @BeforeEach
    void needs() throws IOException {
        RequiredPrivileges.root();
        for (String tool : List.of("ip", "nsenter", "unshare", "setpriv", "curl")) {
            RequiredTool.path(tool);
        }
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        // Each lab is removed by the user who started it; the other one does not exist.
        run(List.of(), "aplomb lab down tp5");
        run(NO_RIGHTS, "aplomb lab down my");
        if (Files.exists(labs())) { // not every test creates one
            assertThat(labs()).isEmptyDirectory();
        }
    }

    private Path labs() {
        return directory.resolve("labs");
    }

    private record Outcome(int exitCode, String output) {}

    private Outcome run(List<String> by, String command) throws Exception {
        List<String> arguments = new ArrayList<>(by);
        arguments.addAll(List.of("sh", "-c", command));
        Path printed = Files.createTempFile(directory, "said", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(arguments)
                        .redirectErrorStream(true)
                        .redirectOutput(printed.toFile());
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("APLOMB_LABS", labs().toString());
        Process process = builder.start();
        boolean ended = process.waitFor(LIMIT_S, SECONDS);
        process.destroyForcibly();
        String output = Files.readString(printed);
        assertThat(ended).as("%s: %s", command, output).isTrue();
        return new Outcome(process.exitValue(), output);
    }

    private String must(List<String> by, String command) throws Exception {
        Outcome outcome = run(by, command);
        assertThat(outcome.exitCode()).as("%s: %s", command, outcome.output()).isZero();
        return outcome.output();
    }

    /** Returns the commands of the walkthrough of the exercise, in order. */
    private static List<String> exercise() throws IOException {
        String page = Files.readString(ProjectDirectory.root().resolve("docs/guides/exercises.md"));
        String section = page.substring(page.indexOf("## The exercise TP5"));
        return Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(section.substring(0, section.indexOf("\n## ")))
                .results()
                .map(block -> block.group(1))
                .flatMap(String::lines)
                .toList();
    }

    @Test
    void exerciseTp5_worksAsDocumented() throws Exception {
        List<String> commands = exercise();
        assertThat(commands).hasSizeGreaterThan(10);
        StringBuilder printed = new StringBuilder();
        for (String command : commands) {
            printed.append("$ ").append(command).append('\n').append(must(List.of(), command));
        }
        assertThat(printed.toString())
                .contains(
                        "10.5.1.110 (app_nulle.tp5.b2) is on rp1",
                        "Hello from web1",
                        "Hello from web2",
                        "rp1 has lost its power",
                        "BACKUP -> MASTER",
                        "rp1 has booted")
                .containsPattern("db1 +OFF")
                .containsPattern("cause +aplomb lab kill rp1\n");
    }

    @Test
    void examplePlatforms_areKnownByName_andNeedNetworks() throws Exception {
        for (String name : List.of("module16", "progres")) {
            assertThat(run(List.of(), "aplomb lab up " + name + " --loopback").output())
                    .contains("the lab of a platform file needs networks");
        }
        assertThat(run(List.of(), "aplomb lab up module15").output())
                .contains("did you mean 'module16'?");
    }

    @Test
    void topologyOfThePage_worksForAnOrdinaryUser_whateverIsMounted() throws Exception {
        playTopologyOfThePage(List.of("unshare", "--mount", "sh", "-ec", WITH_MOUNTS, "sh"), "");

        must(NO_RIGHTS, "aplomb lab exec web1 grep -q ^root: /etc/passwd");
        must(NO_RIGHTS, "aplomb lab exec web1 touch /etc/own '/var/log/a b/c/own'");
        must(NO_RIGHTS, "aplomb lab kill web1 && aplomb lab start web1");
        assertThat(must(NO_RIGHTS, "aplomb lab exec web1 ls /etc/own '/var/log/a b/c'"))
                .endsWith("file\nown\n");
        assertThat(must(NO_RIGHTS, "aplomb lab exec pc ls '/var/log/a b/c'")).isEqualTo("file\n");
        assertThat(Path.of("/etc/own")).doesNotExist();
    }

    @Test
    void topologyOfThePage_worksWithoutNetworks() throws Exception {
        playTopologyOfThePage(List.of(), " --loopback");
    }

    /** Starts the lab as an ordinary user, through a command prefix that root runs. */
    private void playTopologyOfThePage(List<String> prefix, String option) throws Exception {
        Files.setAttribute(directory, "unix:uid", NOBODY);
        assumeTrue(
                run(NO_RIGHTS, "aplomb --version").exitCode() == 0,
                "other users may not read the project's directory");
        Path file = directory.resolve("my.yaml");
        Files.writeString(file, DocumentedFile.text(PAGE, "my.yaml"));
        List<String> starter = new ArrayList<>(prefix);
        starter.addAll(NO_RIGHTS);
        String status = must(starter, "aplomb lab up " + file + option);
        String url =
                PUBLISHED
                        .matcher(status)
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElseThrow();
        assertThat(get(url)).isEqualTo("web1\n");
        assertThat(must(NO_RIGHTS, "aplomb lab exec pc curl -s http://www.example.org/"))
                .isEqualTo("web1\n");
        assertThat(run(NO_RIGHTS, "aplomb lab exec web1 sh -c 'exit 7'").exitCode()).isEqualTo(7);

        must(NO_RIGHTS, "aplomb lab kill web1/web");
        assertThat(must(NO_RIGHTS, "aplomb lab status")).contains("ENDED, exit code 137");
        assertThat(run(NO_RIGHTS, "aplomb lab kill wbe1"))
                .isEqualTo(new Outcome(1, "there is no machine 'wbe1'; did you mean 'web1'?\n"));
    }

    private static String get(String url) throws IOException {
        try (var in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
