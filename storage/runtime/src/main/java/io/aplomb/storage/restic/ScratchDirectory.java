package io.aplomb.storage.restic;

import io.aplomb.base.text.Amounts;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A private temporary directory. Closing it removes it with its contents. */
public record ScratchDirectory(Path path) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ScratchDirectory.class);

    /** The share of a file system that stays free, because a database may be using it too. */
    private static final double RESERVED_SHARE = 0.05;

    private static final long MAX_RESERVED_BYTES = 2L << 30;

    /** The subdirectory that {@link #share} gives to another account. */
    private static final String SHARED = "work";

    /**
     * Creates a directory, and removes those with the same prefix that a killed daemon has left.
     *
     * @param prefix unique among the directories that are in use
     */
    public static ScratchDirectory create(Path parent, String prefix) throws IOException {
        if (!Files.isDirectory(parent)) {
            throw new IOException("there is no directory " + parent);
        }
        try (DirectoryStream<Path> left = Files.newDirectoryStream(parent, prefix + ".*")) {
            for (Path each : left) {
                if (isOwnDirectory(each)) {
                    new ScratchDirectory(each).close();
                }
            }
        }
        return new ScratchDirectory(Files.createTempDirectory(parent, prefix + "."));
    }

    /**
     * Returns whether the entry is a directory of this process's user. Anybody can create and
     * remove an entry with a given prefix in /var/tmp.
     */
    private static boolean isOwnDirectory(Path entry) throws IOException {
        try {
            return Files.readAttributes(entry, "unix:uid,isDirectory", LinkOption.NOFOLLOW_LINKS)
                    .equals(Map.of("uid", Processes.getuid(), "isDirectory", true));
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /**
     * Creates the one subdirectory that belongs to an account. From then on, everybody can reach
     * the other entries by name, so they need modes of their own.
     */
    public Path share(SystemAccount account) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx--x--x"));
        account.createDirectory(path.resolve(SHARED), "rwx------");
        return path.resolve(SHARED);
    }

    /** Requires the file system of a path, which need not exist, to have room for some data. */
    public static void requireSpace(Path path, long bytes) throws IOException {
        Optional<String> shortage = shortage(path, bytes);
        if (shortage.isPresent()) {
            throw new IOException(shortage.get());
        }
    }

    /** Returns the message of {@link #requireSpace}, or nothing if there is room. */
    public static Optional<String> shortage(Path path, long bytes) {
        File disk = nearestExisting(path);
        long neededBytes = bytes + reservedBytes(disk);
        if (disk.getUsableSpace() >= neededBytes) {
            return Optional.empty();
        }
        return Optional.of(
                "%s has %s free, and %s are needed"
                        .formatted(
                                disk,
                                Amounts.size(disk.getUsableSpace()),
                                Amounts.size(neededBytes)));
    }

    /** Returns a path, or its nearest parent that exists. */
    static File nearestExisting(Path path) {
        Path existing = path;
        while (!Files.exists(existing)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        return existing.toFile();
    }

    /** Returns the space that stays free on a file system. */
    static long reservedBytes(File disk) {
        return Math.min(MAX_RESERVED_BYTES, (long) (disk.getTotalSpace() * RESERVED_SHARE));
    }

    /** Removes the directory. The removal also takes place if the thread has been interrupted. */
    @Override
    public void close() {
        Path shared = path.resolve(SHARED);
        try {
            if (Files.exists(shared, LinkOption.NOFOLLOW_LINKS)) {
                remove(shared, SystemAccount.controlling(shared));
            }
        } catch (IOException failed) {
            LOG.warn("cannot remove {}: {}", shared, failed.getMessage());
        }
        remove(path, SystemAccount.current());
    }

    /**
     * Removes a directory with the permissions of the account that owns its contents, even if the
     * thread has been interrupted. A failure is only logged.
     */
    public static void remove(Path directory, SystemAccount account) {
        boolean interrupted = Thread.interrupted();
        try {
            boolean rootsEntry =
                    account.switched()
                            && GuardedDirectory.isProtected(
                                    Objects.requireNonNull(directory.getParent()));
            if (!rootsEntry) {
                SystemPrograms.run(
                        account.commandPrefix(),
                        "rm",
                        "-rf",
                        "--one-file-system",
                        "--",
                        directory.toString());
            } else if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
                SystemPrograms.run(
                        account.commandPrefix(),
                        "find",
                        directory.toString(),
                        "-xdev",
                        "-mindepth",
                        "1",
                        "-delete");
                Files.delete(directory);
            }
        } catch (IOException failed) {
            LOG.warn("cannot remove {}: {}", directory, failed.getMessage());
        } catch (InterruptedException _) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
