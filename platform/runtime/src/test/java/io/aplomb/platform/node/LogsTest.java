package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.compile.LogFiles;
import io.aplomb.testkit.Polling;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsTest {
    private static final LogQuery ALL = new LogQuery("web", "", 0, 100);
    @TempDir private Path directory;

    private Path append(String name, String text) throws IOException {
        return Files.writeString(
                directory.resolve(name),
                text,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    @Test
    void lines_areMergedByTime_andAppearOnceWhenComplete() throws IOException {
        try (OutputLogs logs = new OutputLogs(directory)) {
            append("web.server.log", "one\nthr");
            append("web2.server.log", "other\n");
            long seenUs = logs.read(ALL).getLast().timeUs();
            append("web.build.log", "two\n");
            append("web.server.log", "ee\n");

            assertThat(logs.read(ALL)).map(LogLine::text).containsExactly("one", "two", "three");
            assertThat(logs.read(new LogQuery("web", "server", seenUs, 100)))
                    .map(LogLine::text)
                    .containsExactly("three");
        }
    }

    @Test
    void fullFile_isRotated_andItsLinesStayReadable() throws Exception {
        try (OutputLogs logs = new OutputLogs(directory)) {
            logs.start();
            for (String last : List.of("first", "second")) {
                Path log = append("web.server.log", "");
                try (var out = new FileOutputStream(log.toFile(), true)) {
                    out.write(
                            ("1234567\n".repeat((int) OutputFile.MAX_BYTES / 8) + last + "\n")
                                    .getBytes(StandardCharsets.UTF_8));
                }
                Polling.await("the rotation", () -> log.toFile().length() == 0, () -> "");
                assertThat(logs.read(ALL))
                        .map(LogLine::text)
                        .hasSize(100)
                        .endsWith("1234567", last);
            }
        }
    }

    @Test
    void accessLog_isReadAcrossItsEnd_withoutOtherApplications() throws IOException {
        String head =
                "rapped\n1700000000000004 blog/a other\n\0"
                        + "1700000000000001 web/a overwritten\n";
        String tail = "\n1700000000000003 web.static/a w";
        append("requests.bak", "1700000000000002 web/a former\n\0");
        Path file =
                append(
                        "requests",
                        head
                                + "x".repeat(LogFiles.ACCESS_BYTES - head.length() - tail.length())
                                + tail);

        assertThat(new AccessLog(file).read(ALL))
                .map(LogLine::text)
                .containsExactly("web/a former", "web.static/a wrapped");
    }

    @Test
    void controlCharacters_doNotReachTheTerminal() {
        assertThat(new LogLine(0, "", "\033[31mred\033]0;title\007").printable())
                .isEqualTo("red ]0;title");
    }

    @Test
    void accessLog_thatIsALink_isRefused() throws IOException {
        Path link =
                Files.createSymbolicLink(
                        directory.resolve("requests"),
                        append("secret", "1700000000000002 web/a secret\n"));
        assertThatThrownBy(() -> new AccessLog(link).read(ALL)).isInstanceOf(IOException.class);
    }
}
