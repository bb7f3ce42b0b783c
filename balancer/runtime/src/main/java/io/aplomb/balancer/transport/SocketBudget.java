package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.LoopTuning;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * File descriptor budget that keeps idle server connections from starving clients (manual 3.2
 * "tune.pool-low-fd-ratio", "tune.pool-high-fd-ratio"). Thread-safe.
 */
public final class SocketBudget {
    private static final long UNBOUNDED = Long.MAX_VALUE;
    private static final int WHOLE_PERCENT = 100;

    private final LongAdder open = new LongAdder();
    private volatile long low = UNBOUNDED;
    private volatile long high = UNBOUNDED;
    private volatile boolean shared = true;

    /**
     * Applies the settings.
     *
     * @param descriptors supplies the process's file descriptor limit
     */
    public void configure(LoopTuning tuning, LongSupplier descriptors) {
        shared = tuning.poolShared();
        low = share(tuning.poolLowPercent(), descriptors);
        high = share(tuning.poolHighPercent(), descriptors);
    }

    private static long share(int percent, LongSupplier descriptors) {
        return percent == WHOLE_PERCENT
                ? UNBOUNDED
                : descriptors.getAsLong() * percent / WHOLE_PERCENT;
    }

    void opened() {
        open.increment();
    }

    void closed() {
        open.decrement();
    }

    /** Returns whether a connection that has become idle may be kept. */
    public boolean allowsIdle() {
        return low == UNBOUNDED || open.sum() <= low;
    }

    /** Returns whether loops may take over each other's idle connections. */
    public boolean sharesIdle() {
        return shared;
    }

    /** Returns whether an idle connection must be closed for each new one. */
    public boolean isExhausted() {
        return high != UNBOUNDED && open.sum() > high;
    }
}
