package io.aplomb.balancer.routing.stick;

/**
 * Event rate over a sliding period, stored as the counts of the current and previous periods and
 * the start of the current one.
 *
 * <p>As in HAProxy's frequency counters, the rate is the current count plus the part of the
 * previous count that the window still covers. Times are monotonic milliseconds. Not thread-safe.
 */
final class RateWindow {

    private final long periodMs;
    private long startMs;
    private long current;
    private long previous;

    /**
     * Creates a window with a period of at least one millisecond; {@code rate-limit} uses one
     * second.
     */
    RateWindow(long periodMs, long nowMs) {
        if (periodMs < 1) {
            throw new IllegalArgumentException("period must be positive, got " + periodMs);
        }
        this.periodMs = periodMs;
        this.startMs = nowMs;
    }

    /** Adds events at the given time. */
    public void add(long events, long nowMs) {
        rotate(nowMs);
        current = Math.max(0, current + events);
    }

    /** Returns the number of events within the last period. */
    public long rate(long nowMs) {
        rotate(nowMs);
        // Keep a single old event from flapping between 1 and 0 for a whole period.
        if (previous <= 1 && current == 0) {
            return previous;
        }
        long leftMs = periodMs - (nowMs - startMs);
        return current + previous * leftMs / periodMs;
    }

    /** Resets the window as if exactly these events had just occurred. */
    public void set(long events, long nowMs) {
        startMs = nowMs;
        previous = 0;
        current = events;
    }

    /** Returns the complete state, for replication. */
    StoredValue.Rate state(long nowMs) {
        rotate(nowMs);
        return new StoredValue.Rate(nowMs - startMs, current, previous);
    }

    /** Restores the state of another window. */
    void restore(StoredValue.Rate state, long nowMs) {
        startMs = nowMs - state.ageMs();
        current = state.current();
        previous = state.previous();
    }

    private void rotate(long nowMs) {
        long elapsedMs = nowMs - startMs;
        if (elapsedMs < periodMs) {
            return;
        }
        if (elapsedMs < 2 * periodMs) {
            previous = current;
            startMs += periodMs;
        } else {
            previous = 0;
            startMs = nowMs;
        }
        current = 0;
    }
}
