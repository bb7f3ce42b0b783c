package io.aplomb.balancer.model;

/**
 * Polling and scheduling settings of event loops (manual 3.2).
 *
 * @param maxPollEvents {@code tune.maxpollevents}, 0 for no limit
 * @param batchEvents {@code tune.runqueue-depth}: the number of events after which output is
 *     flushed, 0 for once per iteration
 * @param lowLatency {@code tune.sched.low-latency}: bulk transfers run last
 * @param prioritized whether the configuration uses {@code nice} or {@code set-nice}
 * @param poolLowPercent {@code tune.pool-low-fd-ratio}
 * @param poolHighPercent {@code tune.pool-high-fd-ratio}
 * @param poolShared {@code tune.idle-pool.shared}
 */
public record LoopTuning(
        boolean busyPolling,
        int maxPollEvents,
        int batchEvents,
        boolean lowLatency,
        boolean prioritized,
        Profiling profiling,
        int poolLowPercent,
        int poolHighPercent,
        boolean poolShared) {
    public static final LoopTuning DEFAULT =
            new LoopTuning(false, 0, 0, false, false, Profiling.OFF, 100, 100, true);

    /** {@code profiling.tasks}. */
    public enum Profiling {
        OFF,
        /** Enabled while a loop's iterations are slow. */
        AUTO,
        ON
    }
}
