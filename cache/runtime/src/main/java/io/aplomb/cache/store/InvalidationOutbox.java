package io.aplomb.cache.store;

import io.aplomb.api.cache.CacheInvalidation;
import io.aplomb.balancer.routing.cache.CacheReplica;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;

/**
 * The invalidations that were requested in this process, until the daemon has taken them for the
 * other balancers. Adding one never waits for the daemon. Thread-safe.
 */
public final class InvalidationOutbox {
    /** Bounds the memory. Beyond it, the other balancers must empty their caches. */
    static final long MAX_BYTES = 2 << 20;

    /** A batch ends with the invalidation that exceeds this size. */
    private static final long BATCH_BYTES = 256 << 10;

    private final Deque<CacheInvalidation> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private int inProgress;

    /** Starts at a random number, so that no number of an earlier process is valid. */
    private long version = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2);

    private CacheReplica.Batch taken = new CacheReplica.Batch(version, List.of());

    /**
     * Runs an invalidation, and returns the number of objects that it has affected.
     *
     * @param isShared whether it is sent to the other balancers, given that number
     */
    int run(CacheInvalidation invalidation, IntSupplier action, IntPredicate isShared) {
        synchronized (this) {
            inProgress++;
            version++;
        }
        try {
            int count = action.getAsInt();
            if (isShared.test(count)) {
                add(invalidation);
            }
            return count;
        } finally {
            synchronized (this) {
                inProgress--;
            }
        }
    }

    private synchronized void add(CacheInvalidation invalidation) {
        boolean fits = waitingBytes + invalidation.sizeBytes() <= MAX_BYTES;
        if (!fits) {
            waiting.clear();
            waitingBytes = 0;
        }
        waiting.add(fits ? invalidation : CacheInvalidation.EVERYTHING);
        waitingBytes += waiting.getLast().sizeBytes();
        notifyAll();
    }

    /** See {@link CacheReplica#take}. */
    public synchronized CacheReplica.Batch take(long acknowledged, Duration timeout)
            throws InterruptedException {
        if (taken.id() == acknowledged) {
            taken = new CacheReplica.Batch(taken.id(), List.of());
        }
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (isEmpty() && deadlineNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
        }
        if (taken.invalidations().isEmpty()) {
            List<CacheInvalidation> batch = new ArrayList<>();
            long remainingBytes = waitingBytes - BATCH_BYTES;
            while (!waiting.isEmpty() && waitingBytes > remainingBytes) {
                batch.add(waiting.remove());
                waitingBytes -= batch.getLast().sizeBytes();
            }
            taken = new CacheReplica.Batch(taken.id() + 1, List.copyOf(batch));
        }
        return taken;
    }

    /** See {@link CacheReplica#version}. */
    public synchronized Optional<Long> version() {
        return inProgress == 0 && isEmpty() ? Optional.of(version) : Optional.empty();
    }

    private boolean isEmpty() {
        return waiting.isEmpty() && taken.invalidations().isEmpty();
    }
}
