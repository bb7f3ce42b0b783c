package io.aplomb.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.SlowTest;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the relay in a process that has a terminal from script(1). */
class TerminalRelayTest {
    private static final String CHILD =
            """
            for fd in 0 1 2; do [ ! -t $fd ] || echo "has terminal $fd" >&2; done
            read -r line
            printf 'output %s\\033[21t' "$line"
            printf 'errors\\033]52;c;?' >&2
            exit 3
            """;

    @TempDir private Path directory;

    static final class Driver {
        private Driver() {}

        public static void main(String[] command) throws Exception {
            ProcessBuilder builder = TerminalRelay.redirectInput(new ProcessBuilder(command));
            Process child = TerminalRelay.redirectOutput(builder).start();
            TerminalRelay.copyInput(child);
            System.exit(TerminalRelay.copyOutput(child));
        }
    }

    /** Types a line for the child, and returns what the terminal shows. */
    private String run(String redirection) throws Exception {
        Files.writeString(directory.resolve("child"), CHILD);
        String line =
                "set -m; '%s/bin/java' --enable-native-access=ALL-UNNAMED '%s' sh child %s"
                        .formatted(
                                System.getProperty("java.home"),
                                Driver.class.getName(),
                                redirection);
        ProcessBuilder builder =
                new ProcessBuilder("script", "--quiet", "--return", "--command", line, "/dev/null")
                        .directory(directory.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process script = builder.start();
        try (OutputStream keys = script.getOutputStream()) {
            keys.write("typed\n".getBytes(StandardCharsets.UTF_8));
            keys.flush();
            String shown =
                    new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(script.waitFor()).as(shown).isEqualTo(3);
            return shown;
        } finally {
            script.destroy();
        }
    }

    @Test
    void child_getsNoTerminal_andCannotCommandIt() throws Exception {
        assertThat(run(""))
                .contains("output typed", "errors", "?]52;c;?")
                .doesNotContain("has terminal", "\033");
    }

    @SlowTest
    @Test
    void backgroundJob_isNotStoppedForItsInput() throws Exception {
        assertThat(run(">file & wait $!")).contains("errors");
        assertThat(directory.resolve("file")).hasContent("output \033[21t");
    }

    @SlowTest
    @Test
    void redirectedOutput_staysExact_andTheOtherStreamsAreStillRelayed() throws Exception {
        assertThat(run(">file")).contains("errors").doesNotContain("has terminal", "\033");
        assertThat(directory.resolve("file")).hasContent("output typed\033[21t");
    }
}
