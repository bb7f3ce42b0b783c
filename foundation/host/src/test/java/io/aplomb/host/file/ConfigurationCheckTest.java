package io.aplomb.host.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.SourcePosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the author of a checked text learns about the files that it names. */
final class ConfigurationCheckTest {
    private static final Path DOCUMENT = Path.of("/etc/example.cfg");
    private static final Path PUBLIC_FILE = Path.of("/etc/passwd");

    @TempDir Path directory;

    @Test
    void privateFile_isQuotedNowhere() throws IOException {
        Path secret = Files.writeString(directory.resolve("token"), "hunter2");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));

        ActionOutcome outcome = checkQuoting(secret, List.of(DOCUMENT));

        assertThat(outcome.done()).isFalse();
        assertThat(outcome.text())
                .startsWith(DOCUMENT + ":3:1: error: withheld\nThe messages are withheld")
                .doesNotContain("hunter2");
    }

    @Test
    void readableFileInPrivateDirectory_countsAsPrivate() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        Path secret = Files.writeString(directory.resolve("token"), "hunter2");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(checkQuoting(secret, List.of(DOCUMENT)).text()).doesNotContain("hunter2");
    }

    @Test
    void publicFile_onlyItsOwnDiagnosticsAreWithheld() {
        assertThat(checkQuoting(PUBLIC_FILE, List.of(DOCUMENT)).text())
                .startsWith(
                        PUBLIC_FILE
                                + ":3:1: error: withheld, since it is in another file\n"
                                + DOCUMENT
                                + ":3:1: error: unknown ");
    }

    @Test
    void otherDocumentOfTheConfiguration_isQuoted() throws IOException {
        Path second = Files.writeString(directory.resolve("second.cfg"), "bnid");

        assertThat(checkQuoting(second, List.of(DOCUMENT, second)).text())
                .startsWith(second + ":3:1: error: unknown bnid");
    }

    /** Acts as a parser that quotes a file at its own position and in the checked document. */
    private static ActionOutcome checkQuoting(Path file, List<Path> documents) {
        return ConfigurationCheck.run(
                documents,
                () -> {
                    String word = firstLine(file);
                    return new ActionOutcome(
                            false, error(file, word) + "\n" + error(DOCUMENT, word) + "\n" + word);
                });
    }

    private static String error(Path file, String word) {
        return Diagnostic.error(new SourcePosition(file.toString(), 3, 1), "unknown " + word)
                .withExcerpt(word, 1)
                .render();
    }

    private static String firstLine(Path file) {
        try {
            return new String(NamedFiles.read(file), java.nio.charset.StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElseThrow();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
