package io.aplomb.cluster.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Propagates the commit index to followers immediately. Ratis sends it only with the next entry or
 * heartbeat, which can take half the minimum election timeout, and until then only the leader acts
 * on the commit. A linearizable read makes the leader confirm its leadership with all followers,
 * and those messages carry the commit index (LeaderStateImpl.getReadIndex in Ratis 3.3.0).
 *
 * <p>Only one read is in flight at a time. Commits in the meantime share the next one, so a write
 * load costs one extra round per round trip.
 *
 * <p>Thread-safe.
 */
final class CommitIndexPropagator {
    private static final int IDLE = 0;
    private static final int IN_FLIGHT = 1;
    private static final int REPEAT = 2;

    private final Supplier<? extends CompletableFuture<?>> read;
    private final AtomicInteger phase = new AtomicInteger(IDLE);

    /**
     * Creates a propagator.
     *
     * @param read starts a read; its result is ignored, but it must complete
     */
    CommitIndexPropagator(Supplier<? extends CompletableFuture<?>> read) {
        this.read = read;
    }

    /** Called on the leader after a commit. Does not block. */
    void committed() {
        if (phase.getAndUpdate(now -> now == IDLE ? IN_FLIGHT : REPEAT) == IDLE) {
            startRead();
        }
    }

    private void startRead() {
        var _ =
                read.get()
                        .whenCompleteAsync(
                                (_, _) -> readFinished(), task -> Thread.ofVirtual().start(task));
    }

    private void readFinished() {
        if (phase.getAndUpdate(now -> now == REPEAT ? IN_FLIGHT : IDLE) == REPEAT) {
            startRead();
        }
    }
}
