package io.aplomb.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.aplomb.console.RunningConsole;
import io.aplomb.console.access.Role;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies {@code docs/reference/console-api.md} against the API. */
class ApiPageTest {

    private static final Path PAGE =
            ProjectDirectory.root().resolve("docs/reference/console-api.md");

    /** Matches a block of commands, and their output if the page shows it. */
    private static final Pattern EXAMPLE =
            Pattern.compile("```sh\\n(.*?)```\\n(?:```\\n(.*?)```\\n)?", Pattern.DOTALL);

    @TempDir private Path directory;
    private RunningConsole console;

    @BeforeEach
    void start() throws IOException {
        console = RunningConsole.start(directory);
    }

    @AfterEach
    void end() {
        console.close();
    }

    @Test
    void table_hasAllOperations() throws Exception {
        StringBuilder table = new StringBuilder("| operation | role | what |\n|---|---|---|\n");
        JsonObject paths = console.read("/openapi.json").getAsJsonObject().getAsJsonObject("paths");
        for (String path : paths.keySet()) {
            JsonObject methods = paths.getAsJsonObject(path);
            for (String method : methods.keySet()) {
                JsonObject operation = methods.getAsJsonObject(method);
                table.append(
                        "| `%s %s` | %s | %s |\n"
                                .formatted(
                                        method.toUpperCase(Locale.ROOT),
                                        path,
                                        role(operation.getAsJsonArray("security")),
                                        operation.get("summary").getAsString()));
            }
        }
        assertThat(Files.readString(PAGE)).endsWith(table);
    }

    private static String role(JsonArray security) {
        return security.isEmpty()
                ? ""
                : security.get(0).getAsJsonObject().getAsJsonArray("token").get(0).getAsString();
    }

    @Test
    @SystemTest
    void examples_doWhatThePageShows() throws Exception {
        RequiredTool.path("curl");
        RequiredTool.path("jq");
        Files.writeString(directory.resolve("haproxy.cfg"), "global\n");
        Matcher example = EXAMPLE.matcher(Files.readString(PAGE));
        int run = 0;
        while (example.find()) {
            String printed = run(example.group(1));
            if (example.group(2) != null) {
                assertThat(printed).isEqualTo(example.group(2));
            }
            run++;
        }
        assertThat(run).isEqualTo(4);
    }

    private String run(String commands) throws Exception {
        var shell = new ProcessBuilder("bash", "-ec", commands).directory(directory.toFile());
        shell.environment().put("api", "http://127.0.0.1:" + console.port() + RunningConsole.API);
        shell.environment().put("token", console.token(Role.OPERATOR));
        Process process = shell.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String printed =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(commands + printed).isZero();
        return printed;
    }
}
