package io.aplomb.balancer.model;

/**
 * How event loops wait, and in which order they work (manual 3.2).
 *
 * @param maxPollEvents {@code tune.maxpollevents}, 0 for no limit
 * @param batchEvents after so many events what they wrote is sent: {@code tune.runqueue-depth}, 0
 *     for once a round
 * @param lowLatency {@code tune.sched.low-latency}: bulk transfers run last
 * @param prioritized whether any line says {@code nice} or {@code set-nice}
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
        /** While the rounds of a loop are slow. */
        AUTO,
        ON
    }
}
