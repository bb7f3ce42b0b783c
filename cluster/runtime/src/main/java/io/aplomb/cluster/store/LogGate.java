package io.aplomb.cluster.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Admits one write at a time to a follower's log, in the order of arrival. A write lasts until its
 * future is done, which for entries is when they are on the disk.
 *
 * <p>Thread-safe.
 */
final class LogGate {
    private final Semaphore turn = new Semaphore(1, true);
    private final Duration timeout;

    /**
     * @param timeout how long a write waits for those before it
     */
    LogGate(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Begins a write when the one before has ended, well or badly. Blocks until then.
     *
     * @throws IOException when that takes longer than the timeout; the write was not begun
     * @throws Exception what beginning the write throws
     */
    <T> CompletableFuture<T> pass(Callable<CompletableFuture<T>> write) throws Exception {
        awaitTurn();
        try {
            return write.call().whenComplete((_, _) -> turn.release());
        } catch (Throwable notBegun) {
            turn.release();
            throw notBegun;
        }
    }

    private void awaitTurn() throws IOException {
        try {
            if (!turn.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("the log is still busy with an earlier write");
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the log was busy");
        }
    }
}
