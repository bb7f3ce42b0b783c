package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.LoopTuning;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Keeps idle server connections from taking the descriptors that clients need (manual 3.2
 * "tune.pool-low-fd-ratio", "tune.pool-high-fd-ratio"). Any thread.
 */
public final class SocketBudget {
    private static final long UNBOUNDED = Long.MAX_VALUE;
    private static final int WHOLE_PERCENT = 100;

    private final LongAdder open = new LongAdder();
    private volatile long low = UNBOUNDED;
    private volatile long high = UNBOUNDED;
    private volatile boolean shared = true;

    /**
     * @param descriptors that the process may have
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

    /** Whether a connection that has become idle may be kept. */
    public boolean allowsIdle() {
        return low == UNBOUNDED || open.sum() <= low;
    }

    /** Whether loops take idle connections over from each other. */
    public boolean sharesIdle() {
        return shared;
    }

    /** Whether an idle connection has to go for each new one. */
    public boolean isShort() {
        return high != UNBOUNDED && open.sum() > high;
    }
}
