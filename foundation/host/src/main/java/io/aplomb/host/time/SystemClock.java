package io.aplomb.host.time;

import io.aplomb.base.Clock;

/** The system's monotonic and wall clocks. */
public enum SystemClock implements Clock {
    INSTANCE;

    /** Returns the milliseconds of the monotonic clock, for durations and deadlines. */
    public static long nowMs() {
        return INSTANCE.monotonicMs();
    }

    @Override
    public long monotonicNs() {
        return System.nanoTime();
    }

    @Override
    public long wallMs() {
        return System.currentTimeMillis();
    }
}
