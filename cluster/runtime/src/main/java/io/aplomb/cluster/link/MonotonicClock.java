package io.aplomb.cluster.link;

import io.aplomb.base.Clock;

/** Clock backed by the system's monotonic and wall clocks. */
final class MonotonicClock implements Clock {

    @Override
    public long monotonicNs() {
        return System.nanoTime();
    }

    @Override
    public long wallMs() {
        return System.currentTimeMillis();
    }
}
