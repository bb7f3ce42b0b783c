package io.aplomb.balancer.state;

import io.aplomb.base.net.IpAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The recent clients of all backends, from which visits are counted. A visit is a client address's
 * series of requests to one backend, which ends after 30 minutes without a request.
 *
 * <p>The table has a fixed size, and holds hashes in place of addresses. A full bucket forgets its
 * least recent client, whose next request then counts as a new visit. Thread-safe and lock-free; a
 * known client causes at most one write a minute.
 */
public final class Visits {
    /** The convention of web analytics. */
    private static final long IDLE_MINUTES = 30;

    /** One mebibyte, enough for some 50,000 visits at a time. */
    private static final int SLOTS = 1 << 17;

    /** The slots of a bucket fill one cache line. */
    private static final int BUCKET = 8;

    /** The bits of a slot that hold the minute of the last request; the others hold the hash. */
    private static final long MINUTE_BITS = (1 << 24) - 1;

    private final AtomicLongArray slots = new AtomicLongArray(SLOTS);

    Visits() {}

    /**
     * Records a request, and returns whether it begins a visit.
     *
     * @param nowNs the monotonic time
     */
    public boolean begins(String backend, IpAddress client, long nowNs) {
        long hash = mix(mix(mix(backend.hashCode()) + client.high()) + client.low());
        long entry = (hash & ~MINUTE_BITS) | (TimeUnit.NANOSECONDS.toMinutes(nowNs) & MINUTE_BITS);
        int first = (int) hash & (SLOTS - BUCKET);
        int oldest = first;
        long oldestMinutes = -1;
        for (int i = first; i < first + BUCKET; i++) {
            long known = slots.get(i);
            long idleMinutes = known == 0 ? Long.MAX_VALUE : (entry - known) & MINUTE_BITS;
            if (((known ^ entry) & ~MINUTE_BITS) == 0) {
                // Another event loop may have read the clock later, in the next minute.
                boolean current = idleMinutes == 0 || idleMinutes == MINUTE_BITS;
                return !current
                        && slots.compareAndSet(i, known, entry)
                        && idleMinutes > IDLE_MINUTES;
            }
            if (idleMinutes > oldestMinutes) {
                oldest = i;
                oldestMinutes = idleMinutes;
            }
        }
        return slots.getAndSet(oldest, entry) != entry;
    }

    /** The finalizer of SplitMix64 (Steele, Lea and Flood, 2014). */
    private static long mix(long value) {
        long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
