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

    /** The least time between two purges of {@link ChangedKeys}, which limits their rate. */
    private static final long CHANGES_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final ChangedKeys changed = new ChangedKeys();
    private long changesDueNs = System.nanoTime();
    private final Deque<CacheInvalidation> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private int inProgress;
    private boolean takenFrom;

    /** Starts at a random number, so that no number of an earlier process is valid. */
    private long version = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2);

    private CacheReplica.Batch taken = new CacheReplica.Batch(version, List.of());

    /**
     * Runs an invalidation, and returns the number of objects that it has affected.
     *
     * @param isShared whether it is sent to the other balancers
     */
    int run(CacheInvalidation invalidation, IntSupplier action, boolean isShared) {
        synchronized (this) {
            inProgress++;
            version++;
        }
        try {
            int count = action.getAsInt();
            if (isShared) {
                add(invalidation);
            }
            return count;
        } finally {
            synchronized (this) {
                inProgress--;
            }
        }
    }

    /** See {@link ChangedKeys#add}. The version changes only when the key is sent. */
    synchronized boolean addChanged(String cache, String key, boolean stored) {
        if (changed.isEmpty()) {
            notifyAll();
        }
        return changed.add(cache, key, stored);
    }

    /** Returns whether a daemon has ever asked for invalidations. */
    synchronized boolean isTaken() {
        return takenFrom;
    }

    /** Returns whether a copy that was made at a version cannot undo an invalidation. */
    synchronized boolean admitsCopy(String cache, String key, long copyVersion) {
        return version().equals(Optional.of(copyVersion)) && !changed.contains(cache, key);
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
        takenFrom = true;
        if (taken.id() == acknowledged) {
            taken = new CacheReplica.Batch(taken.id(), List.of());
        }
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (isEmpty() && !areChangesDue() && deadlineNs - System.nanoTime() > 0) {
            long untilNs =
                    changed.isEmpty() || deadlineNs - changesDueNs < 0 ? deadlineNs : changesDueNs;
            TimeUnit.NANOSECONDS.timedWait(this, untilNs - System.nanoTime());
        }
        if (taken.invalidations().isEmpty()) {
            List<CacheInvalidation> batch = new ArrayList<>();
            if (areChangesDue()) {
                batch.addAll(changed.drain());
                changesDueNs = System.nanoTime() + CHANGES_INTERVAL_NS;
                version++;
            }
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

    private boolean areChangesDue() {
        return !changed.isEmpty() && System.nanoTime() - changesDueNs >= 0;
    }

    private boolean isEmpty() {
        return waiting.isEmpty() && taken.invalidations().isEmpty();
    }
}
