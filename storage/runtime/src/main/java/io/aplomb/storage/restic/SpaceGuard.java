package io.aplomb.storage.restic;

import io.aplomb.base.text.Amounts;
import io.aplomb.host.time.Loop;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The monitor that interrupts a restore before it fills a file system. A check at the start is not
 * enough: a recovery enlarges the data, and a database or another job may write to the same disk.
 * Thread-safe.
 */
public final class SpaceGuard {
    private static final long INTERVAL_MS = 200;

    /** This part of the reserve is still more than the space at which a primary hands over. */
    private static final double RESERVE_SHARE = 0.75;

    private final Thread worker = Thread.currentThread();
    private boolean ended; // guarded by this
    private boolean exhausted; // guarded by this

    /** Work that ends soon after an interrupt, and returns a description of its result. */
    public interface Work {
        /** Does the work. */
        String run() throws IOException, InterruptedException;
    }

    private SpaceGuard() {}

    /**
     * Does work that writes to a path, which need not exist, on the calling thread.
     *
     * @throws IOException also if space has run short; the caller must remove the files
     */
    public static String run(Path path, Work work) throws IOException, InterruptedException {
        File disk = ScratchDirectory.nearestExisting(path);
        long minimumBytes = (long) (ScratchDirectory.reservedBytes(disk) * RESERVE_SHARE);
        SpaceGuard guard = new SpaceGuard();
        Loop loop =
                new Loop("space-guard", () -> guard.check(disk, minimumBytes), () -> INTERVAL_MS)
                        .onPlatformThread();
        loop.start();
        try {
            return work.run();
        } catch (IOException | InterruptedException failed) {
            if (guard.end()) {
                throw new IOException(
                        "the restore was stopped, because %s had less than %s free"
                                .formatted(disk, Amounts.size(minimumBytes)),
                        failed);
            }
            throw failed;
        } finally {
            loop.stop();
            boolean _ = guard.end();
        }
    }

    private void check(File disk, long minimumBytes) {
        // Both sizes are 0 if the file system cannot be measured.
        if (disk.getUsableSpace() < minimumBytes && disk.getTotalSpace() > 0) {
            interruptOnce();
        }
    }

    private synchronized void interruptOnce() {
        if (!ended && !exhausted) {
            exhausted = true;
            worker.interrupt();
        }
    }

    /** Returns whether the work was interrupted for lack of space, and clears that interrupt. */
    private synchronized boolean end() {
        ended = true;
        if (exhausted) {
            Thread.interrupted();
        }
        return exhausted;
    }
}
