package io.aplomb.storage.restic;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A private temporary directory. Closing it removes it with its contents. */
public record ScratchDirectory(Path path) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ScratchDirectory.class);

    /** The share of a file system that stays free, because a database may be using it too. */
    private static final double RESERVED_SHARE = 0.05;

    private static final long MAX_RESERVED_BYTES = 2L << 30;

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
            left.forEach(each -> new ScratchDirectory(each).close());
        }
        return new ScratchDirectory(Files.createTempDirectory(parent, prefix + "."));
    }

    /** Requires the file system of a path, which need not exist, to have room for some data. */
    public static void requireSpace(Path path, long bytes) throws IOException {
        Path existing = path;
        while (!Files.exists(existing)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        File disk = existing.toFile();
        long neededBytes =
                bytes
                        + Math.min(
                                MAX_RESERVED_BYTES, (long) (disk.getTotalSpace() * RESERVED_SHARE));
        if (disk.getUsableSpace() < neededBytes) {
            throw new IOException(
                    "%s has %s free, and %s are needed"
                            .formatted(existing, size(disk.getUsableSpace()), size(neededBytes)));
        }
    }

    /** Returns a size as users read it. */
    public static String size(long bytes) {
        double mib = bytes / (double) (1 << 20);
        return mib < 1024
                ? String.format(Locale.ROOT, "%.1f MiB", mib)
                : String.format(Locale.ROOT, "%.1f GiB", mib / 1024);
    }

    /** The removal also takes place if the thread has been interrupted. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            String _ = Programs.run("rm", "-rf", "--one-file-system", "--", path.toString());
        } catch (IOException failed) {
            LOG.warn("cannot remove {}: {}", path, failed.getMessage());
        } catch (InterruptedException _) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
