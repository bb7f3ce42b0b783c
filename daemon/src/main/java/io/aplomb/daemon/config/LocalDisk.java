package io.aplomb.daemon.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Atomic file operations on the local file system. */
final class LocalDisk implements AtomicFileOperations {

    @Override
    public void write(Path file, byte[] content) throws IOException {
        // Keep a symbolic link and replace its target.
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path directory = directory(target);
        // Hidden, so that it is not read as a configuration from a directory given with -f.
        Path temporary = directory.resolve(".%s.aplomb-new".formatted(target.getFileName()));
        try {
            boolean _ = Files.deleteIfExists(temporary);
            writeAndSync(temporary, content);
            if (Files.exists(target)) {
                copyOwnerAndMode(target, temporary);
            }
            move(temporary, target);
        } catch (FileSystemException refused) {
            boolean _ = Files.deleteIfExists(temporary);
            throw refused;
        }
        syncDirectory(directory);
    }

    private static void writeAndSync(Path temporary, byte[] content) throws IOException {
        try (FileChannel channel =
                FileChannel.open(
                        temporary,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")))) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                int _ = channel.write(rest);
            }
            channel.force(true);
        }
    }

    private static void copyOwnerAndMode(Path from, Path to) throws IOException {
        PosixFileAttributes original = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        PosixFileAttributes current = view.readAttributes();
        if (!current.owner().equals(original.owner())) {
            view.setOwner(original.owner());
        }
        if (!current.group().equals(original.group())) {
            view.setGroup(original.group());
        }
        view.setPermissions(original.permissions());
    }

    private static void move(Path temporary, Path target) throws IOException {
        try {
            Path _ =
                    Files.move(
                            temporary,
                            target,
                            StandardCopyOption.ATOMIC_MOVE,
                            StandardCopyOption.REPLACE_EXISTING);
        } catch (FileSystemException refused) {
            if (String.valueOf(refused.getReason()).contains("busy")) {
                throw new FileSystemException(
                        target.toString(),
                        null,
                        "is a mount point and cannot be replaced atomically; mount its"
                                + " directory instead");
            }
            throw refused;
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        move(from, to);
        syncDirectory(directory(to));
    }

    @Override
    public void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            syncDirectory(directory(file));
        }
    }

    private static Path directory(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        return directory == null ? Path.of("/") : directory;
    }

    /** Syncs a directory, which makes changes to its entries durable. */
    private static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
