package io.aplomb.cluster.node;

import io.aplomb.base.Clock;

/** Clock backed by the system's monotonic and wall clocks. */
enum SystemTime implements Clock {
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
