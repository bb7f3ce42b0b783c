package io.aplomb.balancer.model;

import java.util.List;

/**
 * What the process starts beside itself, and how it ends softly (manual 3.1).
 *
 * @param masterWorker as {@code -W}
 * @param outlivesFailures {@code no-exit-on-failure}: a program that fails does not end the proxy
 * @param graceMs between {@code SIGUSR1} and the soft stop
 * @param closeSpreadMs over which a soft stop closes kept-alive connections, or {@link #NEVER}
 * @param maxReloads {@code mworker-max-reloads}: that a session may outlive, -1 for any number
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

    /** When nothing is said. */
    public static final Lifecycle DEFAULT = new Lifecycle(false, false, List.of(), 0, 0, -1);

    public Lifecycle {
        programs = List.copyOf(programs);
    }
}
