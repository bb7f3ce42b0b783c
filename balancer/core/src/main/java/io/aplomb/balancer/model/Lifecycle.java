package io.aplomb.balancer.model;

import java.util.List;

/**
 * Settings for child programs and graceful shutdown (manual 3.1).
 *
 * @param masterWorker equivalent to {@code -W}
 * @param outlivesFailures {@code no-exit-on-failure}: the proxy keeps running if a program fails
 * @param graceMs the delay between {@code SIGUSR1} and the soft stop
 * @param closeSpreadMs the period over which a soft stop closes keep-alive connections, or {@link
 *     #NEVER}
 * @param maxReloads {@code mworker-max-reloads}: how many reloads a session may survive, -1 for no
 *     limit
 */
public record Lifecycle(
        boolean masterWorker,
        boolean outlivesFailures,
        List<Program> programs,
        long graceMs,
        long closeSpreadMs,
        int maxReloads) {

    /** {@code close-spread-time infinite}. */
    public static final long NEVER = -1;

    /** The default settings. */
    public static final Lifecycle DEFAULT = new Lifecycle(false, false, List.of(), 0, 0, -1);

    public Lifecycle {
        programs = List.copyOf(programs);
    }
}
