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

class PathTrustCheckTest {
    private final PathTrustCheck check = new PathTrustCheck(54_321);
    @TempDir private Path directory;
    private Path inner;
    private Path file;

    @BeforeEach
    void setUp() throws IOException {
        directory = directory.toRealPath();
        inner = mode(Files.createDirectory(directory.resolve("inner")), 0755);
        file = mode(Files.createFile(inner.resolve("file")), 0600);
    }

    @Test
    void resolve_trustedLinks_followsLikeKernel() throws IOException {
        Path deep = mode(Files.createDirectory(inner.resolve("deep")), 0700);
        Files.createSymbolicLink(directory.resolve("absolute"), deep);
        Files.createSymbolicLink(deep.resolve("relative"), Path.of("../file"));

        assertThat(check.resolve(directory.resolve("absolute/relative"))).isEqualTo(file);
        assertThat(check.resolve(directory.resolve("absolute/.././file"))).isEqualTo(file);
        assertThatThrownBy(() -> check.resolve(deep.resolve("none")))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void resolve_linkCycle_throws() throws IOException {
        Path cycle = Files.createSymbolicLink(directory.resolve("circle"), Path.of("circle"));

        assertThatThrownBy(() -> check.resolve(cycle)).hasMessageContaining("too many");
    }

    @Test
    void resolve_sharedWritableComponent_isUntrustedEvenBehindLink() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);

        mode(file, 0620);
        assertUntrusted(link, file);

        mode(file, 0600);
        mode(inner, 0757);
        assertUntrusted(link, inner);
        assertUntrusted(inner.resolve("none"), inner);
        assertUntrusted(inner.resolve("../link"), inner);
    }

    @Test
    void resolve_stickyDirectory_trustsOnlySubdirectories() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), inner);
        Path hard = Files.createLink(directory.resolve("hard"), file);
        mode(directory, 01777);

        assertThat(check.resolve(file)).isEqualTo(file);
        assertUntrusted(link.resolve("file"), directory);
        assertUntrusted(hard, directory);
        assertUntrusted(directory.resolve("none"), directory);
    }

    @Test
    void checkTemporaryDirectory_sharedWritable_requiresStickyBit() throws IOException {
        check.checkTemporaryDirectory(inner);
        check.checkTemporaryDirectory(mode(inner, 01777));

        assertThatThrownBy(() -> check.checkTemporaryDirectory(mode(inner, 0777)))
                .isInstanceOf(PathTrustCheck.UntrustedPathException.class);
    }

    @Test
    void resolve_componentOwnedByUser_isUntrusted() {
        assertThatThrownBy(() -> new PathTrustCheck(Processes.getuid()).resolve(file))
                .isInstanceOf(PathTrustCheck.UntrustedPathException.class)
                .hasMessageContaining("belongs to");
    }

    private void assertUntrusted(Path path, Path part) {
        assertThatThrownBy(() -> check.resolve(path))
                .isInstanceOf(PathTrustCheck.UntrustedPathException.class)
                .hasMessageStartingWith(part + " may be written");
    }

    private static Path mode(Path path, int mode) throws IOException {
        return Files.setAttribute(path, "unix:mode", mode);
    }
}
