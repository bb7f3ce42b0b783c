package io.aplomb.cluster.store.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Serializes the writes to a follower's log in arrival order. A write lasts until its future
 * completes, which for entries is when they are on disk.
 *
 * <p>Thread-safe.
 */
final class LogGate {
    private final Semaphore turn = new Semaphore(1, true);
    private final Duration timeout;

    /**
     * Creates a gate.
     *
     * @param timeout how long a write waits for the earlier ones
     */
    LogGate(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Blocks until the previous write has succeeded or failed, and then starts this one.
     *
     * @throws IOException if the timeout expires, in which case the write was not started
     * @throws Exception any exception thrown while starting the write
     */
    <T> CompletableFuture<T> pass(Callable<CompletableFuture<T>> write) throws Exception {
        awaitTurn();
        try {
            return write.call().whenComplete((_, _) -> turn.release());
        } catch (Throwable failure) {
            turn.release();
            throw failure;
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
