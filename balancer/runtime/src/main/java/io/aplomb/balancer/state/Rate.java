package io.aplomb.balancer.state;

import java.util.function.LongSupplier;

/**
 * Events per second, derived from a monotonic counter so that counting has no extra cost.
 *
 * <p>As in HAProxy's frequency counters, the rate is the current second's count plus the part of
 * the previous second's count that falls within the last 1,000 ms. The housekeeping thread calls
 * {@link #tick} once a second. Thread-safe.
 */
public final class Rate {

    private static final long PERIOD_MS = 1_000;

    /** Long enough for ratios of rare events to be meaningful. */
    private static final long SPAN_MS = 10_000;

    private final LongSupplier total;
    private long tickMs;
    private long totalAtTick;
    private long previousCount;
    private long maximum;
    private Spans spans;

    /** The counter values at the start of the current and of the previous span. */
    private record Spans(long startMs, long totalAtCurrent, long totalAtPrevious) {}

    public Rate(LongSupplier total, long nowMs) {
        this.total = total;
        this.tickMs = nowMs;
        this.totalAtTick = total.getAsLong();
        this.spans = new Spans(nowMs, totalAtTick, totalAtTick);
    }

    /**
     * Ends the current one-second period.
     *
     * @param nowMs the monotonic time
     */
    public synchronized void tick(long nowMs) {
        long now = total.getAsLong();
        long elapsedMs = Math.max(1, nowMs - tickMs);
        previousCount = (now - totalAtTick) * PERIOD_MS / elapsedMs;
        totalAtTick = now;
        tickMs = nowMs;
        maximum = Math.max(maximum, previousCount);
        if (nowMs - spans.startMs >= SPAN_MS) {
            spans = new Spans(nowMs, now, spans.totalAtCurrent);
        }
    }

    /**
     * Returns the events of the last ten to twenty seconds. Rates that tick together cover the same
     * interval.
     */
    public synchronized long recentCount() {
        return total.getAsLong() - spans.totalAtPrevious;
    }

    /** Returns the events of about the last second. */
    public synchronized long perSecond(long nowMs) {
        long remainingMs = Math.max(0, PERIOD_MS - (nowMs - tickMs));
        long rate = total.getAsLong() - totalAtTick + previousCount * remainingMs / PERIOD_MS;
        maximum = Math.max(maximum, rate);
        return rate;
    }

    /** Takes over the state of a predecessor whose counter this rate continues. */
    void continueFrom(Rate previous) {
        synchronized (previous) {
            copyState(
                    previous.tickMs,
                    previous.totalAtTick,
                    previous.previousCount,
                    previous.maximum,
                    previous.spans);
        }
    }

    private synchronized void copyState(
            long ticked, long totalThen, long count, long peak, Spans previousSpans) {
        spans = previousSpans;
        tickMs = ticked;
        totalAtTick = totalThen;
        previousCount = count;
        maximum = peak;
    }

    public synchronized long maximum() {
        return Math.max(maximum, total.getAsLong() - totalAtTick);
    }

    public synchronized void clearMaximum() {
        maximum = 0;
    }
}
