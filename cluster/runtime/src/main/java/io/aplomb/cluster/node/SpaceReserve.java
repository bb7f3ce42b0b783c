package io.aplomb.cluster.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that holds disk space for the store, so that a full disk does not take the node out of the
 * cluster. It gives the space back in small pieces, because the program that has filled the disk
 * may take it too. Thread-safe.
 */
final class SpaceReserve {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceReserve.class);

    /** Enough for a segment of the log. */
    private static final int PIECE_BYTES = 1 << 20;

    private static final long MAX_BYTES = 32L * PIECE_BYTES;

    /** The file grows only while this much is free. */
    private static final long SPARE_BYTES = 4 * MAX_BYTES;

    private final Path directory;
    private final Path file;

    /** The number of calls of {@link #adjust} that have found the disk full. Guarded by this. */
    private long fullRounds;

    SpaceReserve(Path directory) {
        this.directory = directory;
        this.file = directory.resolve("reserve");
    }

    /**
     * Adds a piece, or releases one before the store needs it. The releases become rarer while the
     * disk stays full, so that a program that keeps writing does not get all of the space.
     */
    synchronized void adjust() {
        long freeBytes = directory.toFile().getUsableSpace();
        if (freeBytes >= SPARE_BYTES) {
            fullRounds = 0;
            grow();
        } else if (freeBytes < PIECE_BYTES && Long.bitCount(++fullRounds) == 1) {
            release();
        }
    }

    private void grow() {
        try {
            if (!Files.exists(file) || Files.size(file) < MAX_BYTES) {
                byte[] piece = new byte[PIECE_BYTES];
                ThreadLocalRandom.current().nextBytes(piece); // a file system may compress zeros
                try (FileChannel channel =
                        FileChannel.open(
                                file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                    channel.write(ByteBuffer.wrap(piece));
                }
            }
        } catch (IOException failed) {
            LOG.debug("cannot extend {}: {}", file, failed.getMessage());
        }
    }

    /** Releases a piece, if one is left. */
    synchronized void release() {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long sizeBytes = channel.size();
            if (sizeBytes == 0) {
                return;
            }
            channel.truncate(Math.max(0, sizeBytes - PIECE_BYTES));
            channel.force(true); // ext4 reuses the blocks only after a commit of its journal
            LOG.warn("the disk of {} is full; the store uses its reserved space", directory);
        } catch (IOException failed) {
            LOG.debug("cannot shorten {}: {}", file, failed.getMessage());
        }
    }
}
