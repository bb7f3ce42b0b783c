package io.aplomb.cluster.store;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The periodic check of a store, which appends nothing to the log while all is well.
 *
 * <p>It reads from the leader and flushes a file on the local disk. That cannot find a leader whose
 * writes hang, and has no retries. A barrier therefore takes its place at first, after any failure
 * or delay, and while a command of this node is waiting. Only a barrier can fail the check.
 *
 * <p>For one thread.
 */
final class StoreCheck {
    private final Supplier<CompletableFuture<Void>> read;
    private final Supplier<CompletableFuture<Void>> barrier;
    private final Duration readTimeout;
    private CompletableFuture<Void> previous = new CompletableFuture<>();

    /**
     * Creates an instance.
     *
     * @param read completes once the disk works and this node has applied the leader's whole log
     */
    StoreCheck(
            Supplier<CompletableFuture<Void>> read,
            Supplier<CompletableFuture<Void>> barrier,
            Duration readTimeout) {
        this.read = read;
        this.barrier = barrier;
        this.readTimeout = readTimeout;
    }

    /**
     * Starts a check.
     *
     * @param idle whether no command of this node is waiting
     */
    CompletableFuture<Void> start(boolean idle) {
        previous =
                idle && previous.state() == Future.State.SUCCESS
                        ? read.get()
                                .orTimeout(readTimeout.toMillis(), TimeUnit.MILLISECONDS)
                                .exceptionallyComposeAsync(
                                        _ -> barrier.get(), Thread::startVirtualThread)
                        : barrier.get();
        return previous.copy();
    }
}
