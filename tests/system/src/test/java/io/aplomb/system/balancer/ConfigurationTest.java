package io.aplomb.system.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.DocumentedFile;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code aplomb config} against a running load balancer, following its documentation page.
 */
@Timeout(240)
@SystemTest
@RunsConcurrently
class ConfigurationTest {
    private static final String PAGE = "docs/guides/configuration.md";
    private static final String PORT = "8080";
    private static final String PROMPT = "$ ";

    private static final Pattern TIME =
            Pattern.compile("20\\d\\d-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d");

    @TempDir private Path directory;

    private final int port = Ports.free();

    @Test
    void documentedSession_matchesTheActualOutput() throws Exception {
        RequiredTool.path("curl");
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        String text = DocumentedFile.text(PAGE, "haproxy.cfg").replace(PORT, "" + port);
        List<String> page = session();
        try (RunningProxy proxy = RunningProxy.serving(directory, text, port, environment())) {
            // The proxy serves clients before it opens its control socket.
            Path controlSocket = directory.resolve("run/proxy-" + proxy.process().pid() + ".sock");
            Polling.await("its desk", () -> Files.exists(controlSocket), controlSocket::toString);
            StringBuilder seen = new StringBuilder();
            for (String line : page) {
                if (line.startsWith(PROMPT)) {
                    seen.append(line).append('\n').append(run(line.substring(PROMPT.length())));
                }
            }
            assertThat(withoutTimes(normalizeWhitespace(seen.toString())))
                    .as(proxy.log())
                    .isEqualTo(withoutTimes(String.join("\n", page) + "\n"));
        }
    }

    /** Returns the lines of all the page's shell session blocks, in order. */
    private static List<String> session() throws IOException {
        return Pattern.compile("```\n(\\$ .*?)```", Pattern.DOTALL)
                .matcher(Files.readString(ProjectDirectory.root().resolve(PAGE)))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
    }

    private static String withoutTimes(String text) {
        return TIME.matcher(text).replaceAll("TIME");
    }

    /** Normalizes output like the page, which has no tabs or trailing whitespace. */
    private String normalizeWhitespace(String text) {
        return text.replace(directory.toString(), "/etc/haproxy")
                .replace("" + port, PORT)
                .replace("\t", "  ")
                .replaceAll("(?m) +$", "");
    }

    private Map<String, String> environment() {
        return Map.of(
                "PATH",
                directory + ":" + System.getenv("PATH"),
                "APLOMB_STATE",
                directory.resolve("state").toString(),
                "APLOMB_RUN",
                directory.resolve("run").toString(),
                "APLOMB_EVENTS",
                "off",
                "APLOMB_NODE",
                "lb1",
                "SUDO_USER",
                "anna");
    }

    private String run(String command) throws IOException, InterruptedException {
        ProcessBuilder shell =
                new ProcessBuilder("sh", "-c", command.replace(PORT, "" + port))
                        .directory(directory.toFile())
                        .redirectErrorStream(true);
        shell.environment().putAll(environment());
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
