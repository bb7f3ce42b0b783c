package io.aplomb.balancer.state;

/**
 * Counter and limiter of events per second. The rate is the current second's count plus the part of
 * the previous second's count that falls within the last 1,000 ms, so the limit applies from the
 * first event. The caller supplies monotonic milliseconds. Thread-safe.
 */
public final class RateLimit {

    private static final long PERIOD_MS = 1_000;

    private int limit;
    private long periodStartMs;
    private int count;
    private int previousCount;
    private int maximum;
    private long total;

    /** Sets the allowed events per second; 0 means no limit. */
    public synchronized void limit(int perSecond) {
        limit = perSecond;
    }

    public synchronized int limit() {
        return limit;
    }

    /**
     * Returns 0 if another event is allowed now, otherwise the milliseconds to wait before
     * retrying.
     */
    public synchronized long delayMs(long nowMs) {
        if (limit == 0 || rate(nowMs) < limit) {
            return 0;
        }
        return Math.max(1, PERIOD_MS / limit);
    }

    /** Counts one event. */
    public synchronized void count(long nowMs) {
        roll(nowMs);
        count++;
        total++;
        maximum = Math.max(maximum, rate(nowMs));
    }

    /** Counts one event if it is allowed now. Returns the same as {@link #delayMs}. */
    synchronized long tryCount(long nowMs) {
        long delayMs = delayMs(nowMs);
        if (delayMs == 0) {
            count(nowMs);
        }
        return delayMs;
    }

    /** Takes back a recent event, so that another is allowed instead. */
    synchronized void uncount() {
        if (count > 0) {
            count--;
        } else if (previousCount > 0) {
            previousCount--;
        }
    }

    /** Returns the number of events in the last second. */
    public synchronized int rate(long nowMs) {
        roll(nowMs);
        long leftMs = PERIOD_MS - (nowMs - periodStartMs);
        return count + (int) (previousCount * leftMs / PERIOD_MS);
    }

    /** Returns the highest rate so far. */
    public synchronized int maximum() {
        return maximum;
    }

    /** Returns the total number of events. */
    public synchronized long total() {
        return total;
    }

    private void roll(long nowMs) {
        long periods = (nowMs - periodStartMs) / PERIOD_MS;
        if (periods > 0) {
            previousCount = periods == 1 ? count : 0;
            count = 0;
            periodStartMs += periods * PERIOD_MS;
        }
    }
}
