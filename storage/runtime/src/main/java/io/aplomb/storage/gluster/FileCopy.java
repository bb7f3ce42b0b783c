package io.aplomb.storage.gluster;

import io.aplomb.host.file.AtomicFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
    /** Examines a file on this machine, without following a link. */
    public static FileCopy of(String node, Path file) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return new FileCopy(node, "missing", 0, "", "", "");
        }
        PosixFileAttributes it =
                Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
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
                new DigestInputStream(
                        Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS),
                        MessageDigest.getInstance("SHA-256"))) {
            long _ = in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * Copies a brick's file into a new directory under {@code BRICK.kept}, which only root can
     * read, and returns the copy once it is on disk.
     */
    public static Path keep(Path brick, String pathInBrick) throws IOException {
        Path kept =
                Files.createDirectories(
                        Path.of(brick + ".kept"),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        Path copy = Files.createTempDirectory(kept, time + '-').resolve(pathInBrick);
        Path parent = Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        Path _ =
                Files.copy(
                        brick.resolve(pathInBrick),
                        copy,
                        LinkOption.NOFOLLOW_LINKS,
                        StandardCopyOption.COPY_ATTRIBUTES);
        if (Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)) {
            try (FileChannel channel = FileChannel.open(copy)) {
                channel.force(true);
            }
        }
        for (Path each = parent; each != null; each = each.getParent()) {
            AtomicFile.syncDirectory(each);
        }
        return copy;
    }
}
