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
final class LocalDisk implements Disk {

    @Override
    public void write(Path file, byte[] octets) throws IOException {
        // Keep a symbolic link and replace its target.
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path folder = folder(target);
        // Hidden, so that it is not read as a configuration from a directory given with -f.
        Path fresh = folder.resolve(".%s.aplomb-new".formatted(target.getFileName()));
        try {
            boolean _ = Files.deleteIfExists(fresh);
            fill(fresh, octets);
            if (Files.exists(target)) {
                copyRights(target, fresh);
            }
            move(fresh, target);
        } catch (FileSystemException refused) {
            boolean _ = Files.deleteIfExists(fresh);
            throw refused;
        }
        settle(folder);
    }

    private static void fill(Path fresh, byte[] octets) throws IOException {
        try (FileChannel channel =
                FileChannel.open(
                        fresh,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")))) {
            ByteBuffer rest = ByteBuffer.wrap(octets);
            while (rest.hasRemaining()) {
                int _ = channel.write(rest);
            }
            channel.force(true);
        }
    }

    private static void copyRights(Path from, Path to) throws IOException {
        PosixFileAttributes wanted = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        PosixFileAttributes given = view.readAttributes();
        if (!given.owner().equals(wanted.owner())) {
            view.setOwner(wanted.owner());
        }
        if (!given.group().equals(wanted.group())) {
            view.setGroup(wanted.group());
        }
        view.setPermissions(wanted.permissions());
    }

    private static void move(Path fresh, Path target) throws IOException {
        try {
            Path _ =
                    Files.move(
                            fresh,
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
        settle(folder(to));
    }

    @Override
    public void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            settle(folder(file));
        }
    }

    private static Path folder(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        return folder == null ? Path.of("/") : folder;
    }

    /** Syncs a directory, which makes changes to its entries durable. */
    private static void settle(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
