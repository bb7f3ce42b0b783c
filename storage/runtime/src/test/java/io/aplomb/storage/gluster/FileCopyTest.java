package io.aplomb.storage.gluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.linux.Descriptors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the clients of a volume cannot direct the examination of a brick's files. */
class FileCopyTest {
    @TempDir private Path disk;

    private Path brick() throws IOException {
        Path brick = disk.resolve("brick");
        Files.writeString(Files.createDirectories(brick.resolve("sub")).resolve("file"), "text");
        Files.createSymbolicLink(brick.resolve("out"), disk);
        Files.writeString(disk.resolve("secret"), "secret");
        return brick;
    }

    @Test
    void file_isDescribedAndKept() throws IOException {
        Path brick = brick();
        assertThat(FileCopy.of("a", brick, "sub/file").sha256()).startsWith("982d9e3eb996f559");
        assertThat(FileCopy.of("a", brick, "").isDirectory()).isTrue();
        assertThat(FileCopy.of("a", brick, "absent/file").exists()).isFalse();
        assertThat(FileCopy.keep(brick, "sub/file"))
                .hasContent("text")
                .endsWith(Path.of("sub/file"));
    }

    @Test
    void link_isNeverFollowed() throws IOException {
        Path brick = brick();
        assertThat(FileCopy.of("a", brick, "out").type()).isEqualTo("other");
        assertThat(FileCopy.keep(brick, "out")).isSymbolicLink();
        for (String outside : new String[] {"out/secret", "../secret"}) {
            assertThatThrownBy(() -> FileCopy.of("a", brick, outside))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> FileCopy.keep(brick, outside)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void fifo_isNotOpened() throws Exception {
        Path brick = brick();
        Descriptors.makePipe(brick.resolve("fifo").toString(), 0600);
        assertThat(FileCopy.of("a", brick, "fifo").type()).isEqualTo("other");
        assertThat(FileCopy.keep(brick, "fifo")).exists();
    }
}
