package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    @TempDir private Path directory;

    @Test
    void pidFiles_surviveADaemonRestart_butNotAReboot() throws IOException {
        AgentRunDirectory.emptyOnce(directory, "first boot");
        Path pid = Files.writeString(directory.resolve("web.pid"), "4711\n");
        Path inside = Files.createDirectories(directory.resolve("resource-agents"));
        Path kept = Files.createFile(directory.resolveSibling("kept-" + directory.getFileName()));
        Files.createSymbolicLink(inside.resolve("link"), kept);

        AgentRunDirectory.emptyOnce(directory, "first boot");
        assertThat(pid).exists();
        AgentRunDirectory.emptyOnce(directory, "second boot");
        assertThat(pid).doesNotExist();
        assertThat(inside).doesNotExist();
        assertThat(kept).exists();
        Files.delete(kept);
    }
}
