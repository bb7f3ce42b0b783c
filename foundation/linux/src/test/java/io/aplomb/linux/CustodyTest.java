package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CustodyTest {
    private final Custody custody = new Custody(54_321);
    @TempDir private Path folder;
    private Path inner;
    private Path file;

    @BeforeEach
    void lay() throws IOException {
        folder = folder.toRealPath();
        inner = mode(Files.createDirectory(folder.resolve("inner")), 0755);
        file = mode(Files.createFile(inner.resolve("file")), 0600);
    }

    @Test
    void links_thatOthersMade_areFollowedAsTheKernelDoes() throws IOException {
        Path deep = mode(Files.createDirectory(inner.resolve("deep")), 0700);
        Files.createSymbolicLink(folder.resolve("absolute"), deep);
        Files.createSymbolicLink(deep.resolve("relative"), Path.of("../file"));

        assertThat(custody.resolve(folder.resolve("absolute/relative"))).isEqualTo(file);
        assertThat(custody.resolve(folder.resolve("absolute/.././file"))).isEqualTo(file);
        assertThatThrownBy(() -> custody.resolve(deep.resolve("none")))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void links_inACircle_end() throws IOException {
        Path circle = Files.createSymbolicLink(folder.resolve("circle"), Path.of("circle"));

        assertThatThrownBy(() -> custody.resolve(circle)).hasMessageContaining("too many");
    }

    @Test
    void part_thatOthersMayWrite_isABreachAlsoBehindALink() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);

        mode(file, 0620);
        assertBreach(link, file);

        mode(file, 0600);
        mode(inner, 0757);
        assertBreach(link, inner);
        assertBreach(inner.resolve("none"), inner);
        assertBreach(inner.resolve("../link"), inner);
    }

    @Test
    void stickyDirectory_vouchesForDirectoriesOnly() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), inner);
        Path hard = Files.createLink(folder.resolve("hard"), file);
        mode(folder, 01777);

        assertThat(custody.resolve(file)).isEqualTo(file);
        assertBreach(link.resolve("file"), folder);
        assertBreach(hard, folder);
        assertBreach(folder.resolve("none"), folder);
    }

    @Test
    void scratch_thatOthersMayWrite_mustBeSticky() throws IOException {
        custody.checkScratch(inner);
        custody.checkScratch(mode(inner, 01777));

        assertThatThrownBy(() -> custody.checkScratch(mode(inner, 0777)))
                .isInstanceOf(Custody.Breach.class);
    }

    @Test
    void part_ofTheUser_isABreach() {
        assertThatThrownBy(() -> new Custody(Processes.getuid()).resolve(file))
                .isInstanceOf(Custody.Breach.class)
                .hasMessageContaining("belongs to");
    }

    private void assertBreach(Path path, Path part) {
        assertThatThrownBy(() -> custody.resolve(path))
                .isInstanceOf(Custody.Breach.class)
                .hasMessageStartingWith(part + " may be written");
    }

    private static Path mode(Path path, int mode) throws IOException {
        return Files.setAttribute(path, "unix:mode", mode);
    }
}
