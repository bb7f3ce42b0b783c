package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;

/** Builds the statistics rows of frontends and listeners. */
final class FrontendRowReader {

    private FrontendRowReader() {}

    static StatsRow frontend(FrontendRuntime frontend, long nowMs) {
        Counters counters = frontend.counters();
        StatsRow.Builder row =
                StatsRow.builder(RowKind.FRONTEND, frontend.id(), 0)
                        .put(Column.PXNAME, frontend.name())
                        .put(Column.SVNAME, "FRONTEND")
                        .put(Column.SCUR, frontend.openConnections().current())
                        .put(Column.SMAX, frontend.openConnections().maximum())
                        .put(Column.SLIM, frontend.maxConn())
                        .put(Column.STATUS, status(frontend.state()))
                        .put(Column.RATE, frontend.sessionRates().perSecond(nowMs))
                        .put(Column.RATE_LIM, frontend.part().rateLimitSessions())
                        .put(Column.RATE_MAX, frontend.sessionRates().maximum())
                        .put(Column.REQ_RATE, frontend.requestRates().perSecond(nowMs))
                        .put(Column.REQ_RATE_MAX, frontend.requestRates().maximum())
                        .put(Column.CONN_RATE, frontend.connectionRates().perSecond(nowMs))
                        .put(Column.CONN_RATE_MAX, frontend.connectionRates().maximum())
                        .put(Column.CONN_TOT, counters.sum(Counter.CONNECTIONS))
                        .put(Column.REQ_TOT, counters.sum(Counter.REQUESTS));
        CounterColumns.compression(row, counters);
        common(row, counters, CounterColumns.mode(frontend.config()));
        if (frontend.isHttp()) {
            CounterColumns.responses(row, counters);
            row.put(Column.INTERCEPTED, counters.sum(Counter.INTERCEPTED));
            CounterColumns.cache(row, counters);
        }
        ProtocolColumns.frontend(frontend, row);
        return row.build();
    }

    /** Builds a listener row, which is shown with {@code option socket-stats}. */
    static StatsRow listener(ListenerRuntime listener) {
        FrontendRuntime frontend = listener.frontendRuntime();
        String name = listener.name();
        int limit = listener.bind().maxConn();
        StatsRow.Builder row =
                StatsRow.builder(RowKind.LISTENER, frontend.id(), listener.id())
                        .put(Column.PXNAME, frontend.name())
                        .put(Column.SVNAME, name == null ? "sock-" + listener.id() : name)
                        .put(Column.SCUR, listener.gauge().current())
                        .put(Column.SMAX, listener.gauge().maximum())
                        .put(Column.SLIM, limit)
                        .put(Column.STATUS, listenerStatus(listener, limit))
                        .put(Column.ADDR, listener.bind().endpoint().text());
        common(row, listener.counters(), CounterColumns.mode(frontend.config()));
        return row.build();
    }

    private static void common(StatsRow.Builder row, Counters counters, String mode) {
        CounterColumns.traffic(row, counters);
        row.put(Column.MODE, mode)
                .put(Column.DREQ, counters.sum(Counter.DENIED_REQUESTS))
                .put(Column.EREQ, counters.sum(Counter.REQUEST_ERRORS))
                .put(Column.DCON, counters.sum(Counter.DENIED_CONNECTIONS))
                .put(Column.DSES, counters.sum(Counter.DENIED_SESSIONS));
    }

    private static String status(FrontendRuntime.State state) {
        return switch (state) {
            case OPEN -> "OPEN";
            case PAUSED -> "PAUSED";
            case STOPPED -> "STOP";
        };
    }

    private static String listenerStatus(ListenerRuntime listener, int limit) {
        if (listener.frontendRuntime().state() != FrontendRuntime.State.OPEN) {
            return "WAITING";
        }
        return limit > 0 && listener.gauge().current() >= limit ? "FULL" : "OPEN";
    }
}
