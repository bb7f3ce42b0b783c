package io.aplomb.balancer.state;

import java.util.concurrent.atomic.AtomicInteger;

/** A current count and its peak value, shared by all event loops. Thread-safe. */
public final class Gauge {

    /** Replaced only before any loop sees this object. */
    private AtomicInteger current = new AtomicInteger();

    private volatile int maximum;

    /** Increments the count and returns the new value. */
    public int increment() {
        int now = current.incrementAndGet();
        raiseMaximum(now);
        return now;
    }

    /** Increments the count unless that would exceed the limit; 0 means no limit. */
    public boolean tryIncrement(int limit) {
        while (true) {
            int now = current.get();
            if (limit > 0 && now >= limit) {
                return false;
            }
            if (current.compareAndSet(now, now + 1)) {
                raiseMaximum(now + 1);
                return true;
            }
        }
    }

    /** Decrements the count and returns the new value. */
    public int decrement() {
        return current.decrementAndGet();
    }

    public int current() {
        return current.get();
    }

    public int maximum() {
        return maximum;
    }

    /** Resets the maximum to the current value ({@code clear counters}). */
    public void clearMaximum() {
        maximum = current.get();
    }

    /** Shares the count of a predecessor, whose sessions continue after a reload. */
    void continueFrom(Gauge previous) {
        current = previous.current;
        maximum = previous.maximum;
    }

    private void raiseMaximum(int candidate) {
        if (candidate > maximum) {
            synchronized (this) {
                maximum = Math.max(maximum, candidate);
            }
        }
    }
}
