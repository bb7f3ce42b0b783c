package io.aplomb.host.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    private static final byte[] NEW = "new".getBytes(UTF_8);

    @TempDir Path directory;

    @Test
    void write_existingFile_isReplacedWithoutAffectingReaders() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "old");
        try (var reader = Files.newInputStream(file)) {
            AtomicFile.write(file, NEW, Mode.EXECUTABLE);
            assertThat(reader).hasContent("old");
        }
        assertThat(file).hasContent("new");
        assertThat(mode(file)).isEqualTo("rwxr-xr-x");
        assertThat(directory.toFile().list()).containsExactly("file");
    }

    @Test
    void write_defaultMode_followsTheUmask() throws IOException {
        AtomicFile.write(directory.resolve("file"), NEW, Mode.DEFAULT, Option.NO_SYNC);
        assertThat(mode(directory.resolve("file")))
                .isEqualTo(mode(Files.createFile(directory.resolve("plain"))));
    }

    @Test
    void write_keepMode_usesTheGivenModeOnlyForANewFile() throws IOException {
        Path file = directory.resolve("file");
        AtomicFile.write(file, NEW, Mode.READABLE, Option.KEEP_MODE, Option.KEEP_OWNER);
        assertThat(mode(file)).isEqualTo("rw-r--r--");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        AtomicFile.write(file, NEW, Mode.READABLE, Option.KEEP_MODE, Option.KEEP_OWNER);
        assertThat(mode(file)).isEqualTo("r--r-----");
    }

    @Test
    void write_symbolicLink_isFollowedOnlyOnRequest() throws IOException {
        Path target = Files.writeString(directory.resolve("target"), "old");
        Path link = Files.createSymbolicLink(directory.resolve("link"), target);
        AtomicFile.write(link, NEW, Mode.PRIVATE, Option.FOLLOW_LINK);
        assertThat(link).isSymbolicLink();
        AtomicFile.write(link, new byte[0], Mode.PRIVATE);
        assertThat(link).isEmptyFile();
        assertThat(target).hasContent("new");
    }

    @Test
    void write_renameFails_namesTheTargetAndLeavesNoTemporaryFile() throws IOException {
        Path target = Files.createDirectory(directory.resolve("target"));
        assertThatThrownBy(() -> AtomicFile.write(target, NEW, Mode.PRIVATE))
                .isInstanceOfSatisfying(
                        FileSystemException.class,
                        e -> assertThat(e.getOtherFile()).isEqualTo(target.toString()));
        assertThat(directory.toFile().list()).containsExactly("target");
    }

    @Test
    void writeSecret_missingDirectory_createsBothForTheOwnerOnly() throws IOException {
        AtomicFile.writeSecret(directory.resolve("pki/key"), NEW);
        assertThat(mode(directory.resolve("pki"))).isEqualTo("rwx------");
        assertThat(mode(directory.resolve("pki/key"))).isEqualTo("rw-------");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
