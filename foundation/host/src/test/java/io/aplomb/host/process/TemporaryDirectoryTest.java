package io.aplomb.host.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryDirectoryTest {
    @TempDir private Path directory;

    @Test
    void directory_whoseEntriesOthersCanReplace_isUnsafe() throws IOException {
        assumeTrue(TemporaryDirectory.safe(directory).isPresent(), "needs a safe directory");
        Path shared = Files.createDirectory(directory.resolve("shared"));
        Path inner =
                Files.setAttribute(
                        Files.createDirectory(shared.resolve("inner")), "unix:mode", 0700);
        Path link = Files.createSymbolicLink(directory.resolve("link"), inner);

        for (int mode : new int[] {0777, 0770}) {
            Files.setAttribute(shared, "unix:mode", mode);
            assertThat(TemporaryDirectory.safe(shared)).isEmpty();
            assertThat(TemporaryDirectory.safe(link)).isEmpty();
        }
        Files.setAttribute(shared, "unix:mode", 01777);
        assertThat(TemporaryDirectory.safe(shared)).isPresent();
        assertThat(TemporaryDirectory.safe(link)).contains(inner.toRealPath());
    }
}
