package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.Timeouts;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.CheckFigures;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.util.function.Function;

/**
 * How long a check may take, as the manual's "timeout check" has it: with it, the connection may
 * take {@code timeout connect} or the interval, whichever is less, and the rest {@code timeout
 * check}; without, all of it the interval.
 */
record CheckTimes(long connectMs, long answerMs) {

    /**
     * One failure of the first check takes a server out, and it runs while all our code is still
     * being loaded.
     */
    private static final long FIRST_CHECK_MS = 1_000;

    /** Of a health check. */
    static CheckTimes of(ServerRuntime server) {
        return of(server, server.config().check().interMs(), ServerHealth::check);
    }

    /**
     * @param figures of the health check or of the agent
     */
    static CheckTimes of(
            ServerRuntime server, long interMs, Function<ServerHealth, CheckFigures> figures) {
        boolean first = !server.backendRuntime().read(server, figures).last().status().isResult();
        return of(server, first ? Math.max(interMs, FIRST_CHECK_MS) : interMs);
    }

    private static CheckTimes of(ServerRuntime server, long interMs) {
        Timeouts timeouts = server.backendRuntime().config().timeouts();
        if (timeouts.checkMs() <= 0) {
            return new CheckTimes(interMs, interMs);
        }
        long connectMs = timeouts.connectMs();
        return new CheckTimes(
                connectMs > 0 ? Math.min(connectMs, interMs) : interMs, timeouts.checkMs());
    }
}
