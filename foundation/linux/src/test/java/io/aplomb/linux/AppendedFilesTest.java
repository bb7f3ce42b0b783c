package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppendedFilesTest {
    private final PathTrustCheck check = new PathTrustCheck(54_321);
    @TempDir private Path directory;

    @Test
    void open_inADirectoryThatTheUserCanModify_appendsButFollowsNoLink() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "");
        Path shared =
                Files.setAttribute(
                        Files.createDirectory(directory.resolve("shared")), "unix:mode", 0777);
        Path log = Files.writeString(shared.resolve("log"), "a");

        int descriptor = AppendedFiles.open(log, check);
        Descriptors.write(descriptor, new byte[] {'b'});
        Descriptors.close(descriptor);

        assertThat(log).hasContent("ab");
        for (Path planted :
                List.of(
                        Files.createSymbolicLink(shared.resolve("soft"), secret),
                        Files.createLink(shared.resolve("hard"), secret),
                        Files.createSymbolicLink(shared.resolve("up"), directory).resolve("new"))) {
            assertThatIOException()
                    .as("%s", planted)
                    .isThrownBy(() -> AppendedFiles.open(planted, check));
        }
        assertThat(directory.resolve("new")).doesNotExist();
    }
}
