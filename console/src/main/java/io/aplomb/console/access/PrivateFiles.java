package io.aplomb.console.access;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files and directories that only their owner can access, from the time of creation. */
public final class PrivateFiles {

    private static final FileAttribute<?> OWNER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    private static final FileAttribute<?> OWNER_DIRECTORY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private PrivateFiles() {}

    /** Creates the directory if it is missing. */
    public static Path ensureDirectory(Path directory) throws IOException {
        return Files.isDirectory(directory)
                ? directory
                : Files.createDirectories(directory, OWNER_DIRECTORY);
    }

    /** Creates an empty file if it is missing. */
    public static Path ensureFile(Path file) throws IOException {
        try {
            return Files.createFile(file, OWNER);
        } catch (FileAlreadyExistsException exists) {
            return file;
        }
    }

    /**
     * Acquires an exclusive file lock, waiting for other processes to release it.
     *
     * @return a channel that releases the lock when closed
     */
    public static FileChannel lock(Path file) throws IOException {
        FileChannel channel = FileChannel.open(ensureFile(file), StandardOpenOption.WRITE);
        channel.lock();
        return channel;
    }

    /** Replaces a file atomically and durably. */
    static void write(Path file, String text) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(next);
        Set<StandardOpenOption> options =
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (FileChannel channel = FileChannel.open(next, options, OWNER)) {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        // The rename is durable only after the directory has been synced (fsync(2)).
        try (FileChannel directory =
                FileChannel.open(
                        file.toAbsolutePath().resolveSibling(""), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }
}
