package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.Timeouts;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.CheckMetrics;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.util.function.Function;

/**
 * Timeouts of a check (manual, "timeout check"). If {@code timeout check} is set, connecting is
 * limited to the smaller of {@code timeout connect} and the interval, and the rest to {@code
 * timeout check}. Otherwise the interval is used for both.
 */
record CheckTimeouts(long connectMs, long answerMs) {

    /**
     * Minimum timeout of the first check, which runs while classes are still loading and marks the
     * server down if it fails.
     */
    private static final long FIRST_CHECK_MS = 1_000;

    /** Returns the timeouts of the health check. */
    static CheckTimeouts of(ServerRuntime server) {
        return of(server, server.config().check().interMs(), ServerHealth::check);
    }

    /**
     * Returns the timeouts for the given interval.
     *
     * @param metrics selects the metrics of the health check or of the agent check
     */
    static CheckTimeouts of(
            ServerRuntime server, long interMs, Function<ServerHealth, CheckMetrics> metrics) {
        boolean first = !server.backendRuntime().read(server, metrics).last().status().isResult();
        return of(server, first ? Math.max(interMs, FIRST_CHECK_MS) : interMs);
    }

    private static CheckTimeouts of(ServerRuntime server, long interMs) {
        Timeouts timeouts = server.backendRuntime().config().timeouts();
        if (timeouts.checkMs() <= 0) {
            return new CheckTimeouts(interMs, interMs);
        }
        long connectMs = timeouts.connectMs();
        return new CheckTimeouts(
                connectMs > 0 ? Math.min(connectMs, interMs) : interMs, timeouts.checkMs());
    }
}
