package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.PoolMetrics;
import io.aplomb.balancer.state.ServerRuntime;

/** Fills the {@code h1_*} and {@code h2_*} columns of frontends and backends. */
final class ProtocolColumns {
    private ProtocolColumns() {}

    static void frontend(FrontendRuntime frontend, StatsRow.Builder row) {
        Counters counters = frontend.counters();
        counted(row, counters);
        if (frontend.isHttp()) {
            row.put(
                    Column.H1_OPEN_CONNECTIONS,
                    difference(
                            frontend.openConnections().current(), openHttp2Connections(counters)));
            http1Columns(
                    row,
                    counters,
                    counters.sum(Counter.SESSIONS),
                    counters.sum(Counter.REQUESTS) + counters.sum(Counter.UNADMITTED_REQUESTS),
                    difference(
                            counters.total(Counter.REQUESTS)
                                    + counters.total(Counter.UNADMITTED_REQUESTS),
                            counters.total(Counter.ENDED_REQUESTS)));
        }
    }

    /** Fills the columns summed over all servers; the totals include deleted servers. */
    static void backend(BackendRuntime backend, StatsRow.Builder row) {
        Counters counters = backend.counters();
        counted(row, counters);
        if (backend.isHttp()) {
            long used = 0;
            long idle = 0;
            for (ServerRuntime server : backend.servers()) {
                used += server.sessions().current();
                idle += server.pools().each(PoolMetrics::idle).sum();
            }
            row.put(
                    Column.H1_OPEN_CONNECTIONS,
                    idle + difference(used, openHttp2Streams(counters)));
            long opened = counters.sum(Counter.CONNECTS);
            http1Columns(row, counters, opened, opened + counters.sum(Counter.REUSES), used);
        }
    }

    private static void counted(StatsRow.Builder row, Counters counters) {
        CounterColumns.modules(row);
        long splicedIn = counters.sum(Counter.H1_SPLICED_IN);
        long splicedOut = counters.sum(Counter.H1_SPLICED_OUT);
        row.put(Column.H2_HEADERS_RCVD, counters.sum(Counter.H2_HEADERS))
                .put(Column.H2_DATA_RCVD, counters.sum(Counter.H2_DATA))
                .put(Column.H2_SETTINGS_RCVD, counters.sum(Counter.H2_SETTINGS))
                .put(Column.H2_RST_STREAM_RCVD, counters.sum(Counter.H2_RESETS))
                .put(Column.H2_GOAWAY_RCVD, counters.sum(Counter.H2_GOAWAYS))
                .put(
                        Column.H2_DETECTED_CONN_PROTOCOL_ERRORS,
                        counters.sum(Counter.H2_CONNECTION_ERRORS))
                .put(
                        Column.H2_DETECTED_STRM_PROTOCOL_ERRORS,
                        counters.sum(Counter.H2_STREAM_ERRORS))
                .put(Column.H2_RST_STREAM_RESP, counters.sum(Counter.H2_SENT_RESETS))
                .put(Column.H2_GOAWAY_RESP, counters.sum(Counter.H2_SENT_GOAWAYS))
                .put(Column.H2_TOTAL_CONNECTIONS, counters.sum(Counter.H2_CONNECTIONS))
                .put(Column.H2_BACKEND_TOTAL_STREAMS, counters.sum(Counter.H2_STREAMS))
                .put(Column.H1_BYTES_IN, counters.sum(Counter.H1_BYTES_IN) + splicedIn)
                .put(Column.H1_BYTES_OUT, counters.sum(Counter.H1_BYTES_OUT) + splicedOut)
                .put(Column.H1_SPLICED_BYTES_IN, splicedIn)
                .put(Column.H1_SPLICED_BYTES_OUT, splicedOut)
                .put(Column.H2_OPEN_CONNECTIONS, openHttp2Connections(counters))
                .put(Column.H2_BACKEND_OPEN_STREAMS, openHttp2Streams(counters));
    }

    /** Derives the HTTP/1 columns by subtracting the HTTP/2 counts from the totals. */
    private static void http1Columns(
            StatsRow.Builder row,
            Counters counters,
            long connections,
            long streams,
            long openStreams) {
        row.put(
                        Column.H1_TOTAL_CONNECTIONS,
                        difference(connections, counters.sum(Counter.H2_CONNECTIONS)))
                .put(Column.H1_TOTAL_STREAMS, difference(streams, counters.sum(Counter.H2_STREAMS)))
                .put(Column.H1_OPEN_STREAMS, difference(openStreams, openHttp2Streams(counters)));
    }

    private static long openHttp2Connections(Counters counters) {
        return open(counters, Counter.H2_CONNECTIONS, Counter.H2_ENDED_CONNECTIONS);
    }

    private static long openHttp2Streams(Counters counters) {
        return open(counters, Counter.H2_STREAMS, Counter.H2_ENDED_STREAMS);
    }

    private static long open(Counters counters, Counter started, Counter ended) {
        return difference(counters.total(started), counters.total(ended));
    }

    /** Subtracts with a floor of zero, since the loops keep counting between the two reads. */
    private static long difference(long whole, long part) {
        return Math.max(0, whole - part);
    }
}
