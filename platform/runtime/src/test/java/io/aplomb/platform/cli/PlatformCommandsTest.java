package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.UsageException;
import io.aplomb.platform.drill.Fault;
import io.aplomb.testkit.ProjectDirectory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands on a computer that is not a machine of the platform. */
class PlatformCommandsTest {
    @TempDir private Path directory;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private Path file() {
        return directory.resolve("platform.yaml");
    }

    private int run(String input, String command, String... options) {
        output.reset();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        List<String> arguments = new ArrayList<>(List.of(file().toString()));
        arguments.addAll(List.of(options));
        return new PlatformCommands(
                        Map.of(
                                "APLOMB_NODE",
                                "laptop",
                                "APLOMB_STATE",
                                directory.toString(),
                                "APLOMB_RUN",
                                "off"),
                        _ -> {
                            throw new AssertionError("there is no lab");
                        },
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        out,
                        out)
                .run(parse(command, arguments));
    }

    private static Arguments parse(String command, List<String> arguments) {
        try {
            return CommandTable.get(command).parse(arguments);
        } catch (UsageException invalid) {
            throw new AssertionError(invalid);
        }
    }

    @Test
    void helpOfDrill_listsEveryKindOfFault() {
        assertThat(CommandTable.get("drill").help().replaceAll("\\s+", " "))
                .contains(
                        Stream.of(Fault.Kind.values())
                                .map(Fault.Kind::label)
                                .collect(Collectors.joining(", ", "these: ", ".")));
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    void randomDrill_withBadOptionsOrWithoutALab_isRefused() {
        Map<String, String> errors =
                Map.of(
                        "--random",
                        "it needs a lab",
                        "--limit 0",
                        "'0' is not a limit",
                        "--seed 1",
                        "need --random",
                        "--random --seed x",
                        "'x' is not a seed",
                        "--random --rounds 5-3",
                        "'5-3' names no rounds",
                        "--random --only machine",
                        "leave out --only",
                        "--conditions all",
                        "so it needs a lab",
                        "--conditions no-kye",
                        "'no-key'",
                        "--conditions ddl --only machine",
                        "has its own faults");

        errors.forEach((options, error) -> {
            assertThat(run("", "drill", options.split(" ", -1))).isOne();
            assertThat(printed()).contains(error);
        });
    }

    @Test
    void rebuild_withoutADaemon_saysWhatAnotherComputerNeeds() {
        assertThat(run("", "rebuild", "--key", "key")).isOne();

        assertThat(printed()).contains("cannot reach a daemon", "add --file FILE");
    }

    @Test
    void init_asksUntilTheAnswersAreValid_andPlanReadsItsFile() throws IOException {
        Path compose =
                Files.writeString(
                        directory.resolve("shop.yaml"),
                        "services: {shop: {image: shop, expose: [3000], volumes: ['data:/data'], environment: {APP_URL: 'http://localhost'}}}");
        String answers =
                """
                a=192.0.2.1 b=192.0.2.2
                a=192.0.2.1 b=192.0.2.2, c=192.0.2.3
                external
                shop.example
                ops@example.org
                ops@example.org
                smtp.example.org:465
                apikey
                /mnt/backups
                """;

        assertThat(run(answers, "init", "--from", compose.toString())).as(printed()).isZero();

        assertThat(printed()).contains("'a=192.0.2.1 b=192.0.2.2' is not a possible answer");
        assertThat(file())
                .content()
                .contains("APP_URL: 'https://shop.example'  # shop.yaml:1")
                .endsWith(
                        """
                        alerts:
                          mail: ops@example.org
                          mail-server: smtp.example.org:465
                          mail-user: apikey
                          mail-password: '{secret:mail-password}'
                          mail-from: ops@example.org
                        backups: {to: /mnt/backups}
                        """);
        assertThat(run("", "plan", "--offline")).as(printed()).isZero();
        assertThat(printed())
                .contains("start shop-single", "the package uidmap", "the package skopeo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"getting-started/platform.md", "fr/plateforme.md"})
    void init_withTheAnswersOfTheTutorial_writesItsLines(String page) throws IOException {
        Path root = ProjectDirectory.root();
        Path web = Files.createDirectory(directory.resolve("web"));
        for (String name : List.of("Procfile", "server.py")) {
            Files.copy(
                    root.resolve("examples/platforms/portal/web").resolve(name), web.resolve(name));
        }
        String tutorial = Files.readString(root.resolve("docs").resolve(page));
        StringBuilder answers = new StringBuilder();
        StringBuilder questions = new StringBuilder();
        tutorial.lines()
                .dropWhile(line -> !line.startsWith("The machines, as"))
                .takeWhile(line -> !line.startsWith("Wrote"))
                .forEach(line -> {
                    int colon = line.lastIndexOf(": ");
                    questions.append(line, 0, colon).append(": ");
                    answers.append(line.substring(colon + 1)).append('\n');
                });

        assertThat(run(answers.toString(), "init", "--from", web.toString()))
                .as(printed())
                .isZero();

        assertThat(printed()).contains(questions + "Wrote");
        assertThat(tutorial)
                .contains(
                        Files.readString(file()).replaceFirst("name: .*", "```yaml\nname: portal")
                                + "```");
        assertThat(run("", "plan", "--offline")).isZero();
    }

    @Test
    void init_keepsAFileThatTheProjectHas() throws IOException {
        Files.writeString(
                directory.resolve("manage.py"), "('DJANGO_SETTINGS_MODULE', 'shop.settings')");
        Path settings = Files.writeString(directory.resolve("aplomb_settings.py"), "mine");

        assertThat(run("a=192.0.2.1\n\nnone\nwebhook\nnone\n", "init")).as(printed()).isZero();

        assertThat(printed()).contains("as Django", "Kept your aplomb_settings.py");
        assertThat(settings).hasContent("mine");
    }

    @Test
    void init_inADirectoryWithoutAProject_asksNothing() {
        assertThat(run("a=192.0.2.1\n", "init")).isOne();

        assertThat(printed())
                .contains("none of these: Rails, Django")
                .doesNotContain("The machines");
    }

    @Test
    void init_neverReplacesAFile() throws IOException {
        assertThat(run("", "init", "--template", "small")).isZero();
        assertThat(run("", "init", "--template", "full")).isOne();

        assertThat(file()).hasContent(InitCommand.template("small"));
    }

    @Test
    void init_withoutAnswers_writesNothing() throws IOException {
        Files.writeString(directory.resolve("Procfile"), "web: ./server");

        assertThat(run("a=192.0.2.1\n", "init")).isOne();
        assertThat(printed()).contains("a question has no answer");
        assertThat(file()).doesNotExist();
    }
}
