package io.aplomb.balancer.service;

import io.aplomb.base.Clock;

/** The system's monotonic and wall clocks. */
public enum SystemClock implements Clock {
    INSTANCE;

    @Override
    public long monotonicNs() {
        return System.nanoTime();
    }

    @Override
    public long wallMs() {
        return System.currentTimeMillis();
    }
}
