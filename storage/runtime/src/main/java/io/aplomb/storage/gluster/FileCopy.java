package io.aplomb.storage.gluster;

import io.aplomb.base.hash.Digest;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.PinnedFile;
import io.aplomb.storage.program.FixedPath;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Objects;

/**
 * One brick's copy of a file in split brain. Immutable.
 *
 * @param type {@code file}, {@code directory}, {@code other} or {@code missing}
 * @param modified the time of the last change, in ISO 8601
 * @param access the owner, the group and the permissions
 * @param sha256 the checksum of a regular file, otherwise empty
 */
public record FileCopy(
        String node, String type, long sizeBytes, String modified, String access, String sha256) {
    /**
     * Examines a file of a brick on this machine. Clients can create and replace links there at any
     * time, so none is followed.
     */
    public static FileCopy of(String node, Path brick, String pathInBrick) throws IOException {
        try (PinnedFile file = PinnedFile.beneath(brick, Path.of(pathInBrick))) {
            return describe(node, file.path());
        } catch (NoSuchFileException _) {
            return new FileCopy(node, "missing", 0, "", "", "");
        }
    }

    private static FileCopy describe(String node, Path file) throws IOException {
        PosixFileAttributes it = Files.readAttributes(file, PosixFileAttributes.class);
        String other = it.isDirectory() ? "directory" : "other";
        return new FileCopy(
                node,
                it.isRegularFile() ? "file" : other,
                it.size(),
                it.lastModifiedTime().toInstant().truncatedTo(ChronoUnit.SECONDS).toString(),
                "%s:%s %s"
                        .formatted(
                                it.owner().getName(),
                                it.group().getName(),
                                PosixFilePermissions.toString(it.permissions())),
                it.isRegularFile() ? checksum(file) : "");
    }

    /** Returns whether the brick has the file. */
    public boolean exists() {
        return !type.equals("missing");
    }

    /** Returns whether it is a directory. */
    public boolean isDirectory() {
        return type.equals("directory");
    }

    private static String checksum(Path file) throws IOException {
        try (DigestInputStream in =
                new DigestInputStream(Files.newInputStream(file), Digest.SHA_256.create())) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        }
    }

    /**
     * Copies a brick's file into a new directory under {@code BRICK.kept}, which only root can
     * read, and returns the copy once it is on disk.
     */
    public static Path keep(Path brick, String pathInBrick) throws IOException {
        Path kept = Path.of(brick + ".kept");
        FixedPath.require(kept.resolve("copy"));
        Files.createDirectories(
                kept,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        Path relative = Path.of(pathInBrick);
        Path above = Objects.requireNonNullElse(relative.getParent(), Path.of(""));
        Path name = Objects.requireNonNull(relative.getFileName());
        try (PinnedFile directory = PinnedFile.beneath(brick, above);
                PinnedFile file = PinnedFile.beneath(directory.path(), name)) {
            Path parent =
                    Files.createTempDirectory(kept, time + '-')
                            .resolve(above.toString().replaceFirst("^/", ""));
            Path copy = Files.createDirectories(parent).resolve(name);
            PosixFileAttributes found =
                    Files.readAttributes(file.path(), PosixFileAttributes.class);
            if (found.isRegularFile()) {
                Files.copy(file.path(), copy, StandardCopyOption.COPY_ATTRIBUTES);
            } else if (found.isSymbolicLink()) {
                Files.createSymbolicLink(
                        copy, Files.readSymbolicLink(directory.path().resolve(name)));
            } else {
                // A FIFO or a device has no contents, and opening it could block.
                Files.createFile(copy);
            }
            sync(copy);
            return copy;
        }
    }

    private static void sync(Path copy) throws IOException {
        if (Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)) {
            try (FileChannel channel = FileChannel.open(copy)) {
                channel.force(true);
            }
        }
        for (Path each = copy.getParent(); each != null; each = each.getParent()) {
            AtomicFile.syncDirectory(each);
        }
    }
}
