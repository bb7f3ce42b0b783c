package io.aplomb.host.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Atomic file replacement. The content is written to a temporary file in the target's directory,
 * which is then renamed to the target, so a reader sees either the old or the new content. By
 * default the file and its directory are synced, so the change survives a power failure (rename(2),
 * fsync(2)).
 *
 * <p>Thread-safe. Of two concurrent writes to one file, one wins.
 */
public final class AtomicFile {

    private AtomicFile() {}

    /** Permissions of the written file. They are set before any content is written. */
    public enum Mode {
        /** 0666, restricted by the umask. */
        DEFAULT("rw-rw-rw-"),
        /** 0600. */
        PRIVATE("rw-------"),
        /** 0644, regardless of the umask. */
        READABLE("rw-r--r--"),
        /** 0755, regardless of the umask. */
        EXECUTABLE("rwxr-xr-x");

        private final String permissions;

        Mode(String permissions) {
            this.permissions = permissions;
        }
    }

    /** Variations of {@link #write}. */
    public enum Option {
        /** Replaces the target of a symbolic link instead of the link. */
        FOLLOW_LINK,
        /** Keeps the permissions of an existing file; the mode then applies only to a new file. */
        KEEP_MODE,
        /** Keeps the owner and group of an existing file, and fails if that is not permitted. */
        KEEP_OWNER,
        /** Does not sync the directory. A power failure may bring back the old content. */
        NO_DIRECTORY_SYNC,
        /** Syncs nothing. A power failure may leave the file empty. */
        NO_SYNC
    }

    /**
     * Creates or replaces a file in an existing directory.
     *
     * @throws FileSystemException with the target as its {@linkplain
     *     FileSystemException#getOtherFile other file} if the rename fails, as it does when the
     *     target is a mount point
     */
    public static void write(Path file, byte[] content, Mode mode, Option... options)
            throws IOException {
        List<Option> chosen = List.of(options);
        Path target =
                chosen.contains(Option.FOLLOW_LINK) && Files.exists(file)
                        ? file.toRealPath()
                        : file;
        Path directory = directoryOf(target);
        // Hidden, so that a program that loads every file of the directory skips it.
        String unique = Long.toHexString(ThreadLocalRandom.current().nextLong());
        Path temporary = directory.resolve(".aplomb-" + unique + ".new");
        boolean sync = !chosen.contains(Option.NO_SYNC);
        FileChannel channel = create(temporary, mode);
        try {
            try (channel) {
                setAttributes(temporary, target, mode, chosen);
                ByteBuffer rest = ByteBuffer.wrap(content);
                while (rest.hasRemaining()) {
                    channel.write(rest);
                }
                if (sync) {
                    channel.force(true);
                }
            }
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
        if (sync && !chosen.contains(Option.NO_DIRECTORY_SYNC)) {
            syncDirectory(directory);
        }
    }

    /** Writes a file with mode 0600, creating its directory with mode 0700 if necessary. */
    public static void writeSecret(Path file, byte[] content) throws IOException {
        Path directory = directoryOf(file);
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory, attribute("rwx------"));
        }
        write(file, content, Mode.PRIVATE);
    }

    /** Renames a file durably within its directory, replacing the target. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(directoryOf(to));
    }

    /** Deletes a file durably. Does nothing if it does not exist. */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            syncDirectory(directoryOf(file));
        }
    }

    /** Makes the creation, renaming and deletion of a directory's entries durable. */
    public static void syncDirectory(Path directory) throws IOException {
        // With the dot, a FIFO in the directory's place is an error and does not block.
        try (FileChannel channel =
                FileChannel.open(directory.resolve("."), StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Creates a file exclusively, so that a link planted by another user is never followed. */
    private static FileChannel create(Path file, Mode mode) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                attribute((mode == Mode.DEFAULT ? mode : Mode.PRIVATE).permissions));
    }

    private static void setAttributes(Path temporary, Path target, Mode mode, List<Option> options)
            throws IOException {
        if (options.contains(Option.KEEP_OWNER) && Files.exists(target)) {
            copyAttribute("unix:uid", target, temporary);
            copyAttribute("unix:gid", target, temporary);
        }
        if (options.contains(Option.KEEP_MODE) && Files.exists(target)) {
            if (options.contains(Option.KEEP_OWNER)) {
                copyAttribute("unix:mode", target, temporary);
            } else {
                // A set-user-ID or set-group-ID bit must not pass to a different owner.
                copyAttribute("posix:permissions", target, temporary);
            }
        } else if (mode == Mode.READABLE || mode == Mode.EXECUTABLE) {
            Files.setPosixFilePermissions(
                    temporary, PosixFilePermissions.fromString(mode.permissions));
        }
    }

    private static void copyAttribute(String name, Path from, Path to) throws IOException {
        Object value = Files.getAttribute(from, name);
        if (!value.equals(Files.getAttribute(to, name))) {
            Files.setAttribute(to, name, value);
        }
    }

    private static FileAttribute<?> attribute(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    private static Path directoryOf(Path file) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IOException(file + " is not a file path");
        }
        return parent;
    }
}
