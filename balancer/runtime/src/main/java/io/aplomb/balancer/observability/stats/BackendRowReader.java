package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.model.CookiePersistence;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.routing.persist.ServerCookie;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Counters;
import io.aplomb.balancer.state.PoolMetrics;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.CheckMetrics;
import io.aplomb.balancer.upstream.health.CheckResult;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the statistics rows of backends and servers. */
final class BackendRowReader {

    private static final long MS_PER_S = 1_000;

    private BackendRowReader() {}

    private static @Nullable String cookieOf(ServerRuntime server) {
        CookiePersistence persistence = server.backendRuntime().part().cookie();
        return persistence == null ? server.config().cookie() : ServerCookie.of(server);
    }

    static StatsRow server(ServerRuntime server, long nowMs) {
        BackendRuntime backend = server.backendRuntime();
        Counters counters = server.counters();
        boolean backup = server.config().backup();
        StatsRow.Builder row =
                StatsRow.builder(RowKind.SERVER, backend.id(), server.id())
                        .put(Column.PXNAME, backend.name())
                        .put(Column.SVNAME, server.name())
                        .put(Column.MODE, CounterColumns.mode(backend.config()))
                        .put(Column.QCUR, server.queued())
                        .put(Column.QMAX, server.queueMaximum())
                        .put(Column.SCUR, server.sessions().current())
                        .put(Column.SMAX, server.sessions().maximum())
                        .put(Column.WEIGHT, server.shownWeight())
                        .put(Column.UWEIGHT, server.userWeight())
                        .put(Column.ACT, backup ? 0 : 1)
                        .put(Column.BCK, backup ? 1 : 0)
                        .put(Column.RATE, server.sessionRates().perSecond(nowMs))
                        .put(Column.RATE_MAX, server.sessionRates().maximum())
                        .put(Column.LASTSESS, secondsSince(server.lastSessionMs(), nowMs))
                        .put(Column.ADDR, server.endpoint().text())
                        .put(Column.COOKIE, cookieOf(server));
        CounterColumns.upstream(row, counters);
        CounterColumns.times(row, server.times());
        limits(server, row);
        ResilienceColumns.server(server, row);
        connections(server, row);
        if (backend.isHttp()) {
            CounterColumns.responses(row, counters);
            row.put(Column.REQ_TOT, counters.sum(Counter.REQUESTS));
        }
        return backend.read(server, health -> health(server, health, row, nowMs)).build();
    }

    private static void limits(ServerRuntime server, StatsRow.Builder row) {
        if (server.maxConn() > 0) {
            row.put(Column.SLIM, server.maxConn());
        }
        if (server.config().maxQueue() > 0) {
            row.put(Column.QLIMIT, server.config().maxQueue());
        }
        if (server.config().poolMaxConn() >= 0) {
            row.put(Column.SRC_ILIM, server.config().poolMaxConn());
        }
        if (server.throttlePercent() < 100) {
            row.put(Column.THROTTLE, server.throttlePercent());
        }
    }

    private static void connections(ServerRuntime server, StatsRow.Builder row) {
        int idle = server.idleConnections().current();
        int proven = server.pools().proven();
        row.put(Column.SRV_ICUR, idle)
                .put(Column.IDLE_CONN_CUR, Math.max(0, idle - proven))
                .put(Column.SAFE_CONN_CUR, proven)
                .put(Column.USED_CONN_CUR, server.usedConnections().current())
                .put(Column.NEED_CONN_EST, server.connectionDemand(PoolMetrics::needed));
    }

    private static StatsRow.Builder health(
            ServerRuntime server, ServerHealth health, StatsRow.Builder row, long nowMs) {
        String track = server.config().track();
        row.put(Column.STATUS, health.statusText())
                .put(Column.LASTCHG, health.sinceLastChangeSeconds(nowMs));
        if (track != null) {
            row.put(
                    Column.TRACKED,
                    track.contains("/") ? track : server.backendRuntime().name() + "/" + track);
        }
        CheckMetrics check = health.check();
        if (check.enabled()) {
            row.put(Column.CHKFAIL, health.failedChecks())
                    .put(Column.CHKDOWN, health.timesDown())
                    .put(Column.DOWNTIME, health.downTimeSeconds(nowMs));
        }
        if (server.config().check().observe() != ServerCheck.Observe.NONE) {
            row.put(Column.HANAFAIL, health.errorLimitsReached());
        }
        if (check.isShown()) {
            result(check, row, CheckColumns.HEALTH);
        }
        CheckMetrics agent = health.agent();
        if (agent.isShown()) {
            result(agent, row, CheckColumns.AGENT);
        }
        return row;
    }

    private static void result(CheckMetrics check, StatsRow.Builder row, CheckColumns columns) {
        CheckResult last = check.last();
        row.put(columns.status(), check.statusText())
                .put(columns.description(), last.status().description())
                .put(columns.info(), last.info())
                .put(columns.rise(), check.rise())
                .put(columns.fall(), check.fall())
                .put(columns.health(), check.health());
        if (last.status().hasCode()) {
            row.put(columns.code(), last.code());
        }
        if (last.status().isResult()) {
            row.put(columns.duration(), Math.max(0, last.durationMs()));
        }
    }

    static StatsRow backend(BackendRuntime backend, long nowMs) {
        Counters counters = backend.counters();
        List<ServerRuntime> servers = backend.servers();
        boolean up = servers.isEmpty() || backend.usableServers() > 0;
        CookiePersistence cookie = backend.part().cookie();
        StatsRow.Builder row =
                StatsRow.builder(RowKind.BACKEND, backend.id(), 0)
                        .put(Column.PXNAME, backend.name())
                        .put(Column.SVNAME, "BACKEND")
                        .put(Column.MODE, CounterColumns.mode(backend.config()))
                        .put(Column.ALGO, algorithm(backend.part().balance()))
                        .put(Column.QCUR, backend.queued())
                        .put(Column.QMAX, backend.queueMaximum())
                        .put(Column.SCUR, backend.sessions().current())
                        .put(Column.SMAX, backend.sessions().maximum())
                        .put(Column.SLIM, backend.fullConn())
                        .put(Column.DREQ, counters.sum(Counter.DENIED_REQUESTS))
                        .put(Column.STATUS, up ? "UP" : "DOWN")
                        .put(Column.WEIGHT, backend.usableWeight())
                        .put(Column.UWEIGHT, userWeight(backend))
                        .put(Column.ACT, usable(servers, false))
                        .put(Column.BCK, usable(servers, true))
                        .put(Column.LASTCHG, backend.outages().sinceLastChangeSeconds(nowMs))
                        .put(Column.CHKDOWN, backend.outages().timesDown())
                        .put(Column.RATE, backend.sessionRates().perSecond(nowMs))
                        .put(Column.RATE_MAX, backend.sessionRates().maximum())
                        .put(Column.LASTSESS, secondsSince(backend.lastSessionMs(), nowMs))
                        .put(Column.COOKIE, cookie == null ? null : cookie.name())
                        .zeros(Column.AGG_SERVER_STATUS, Column.AGG_CHECK_STATUS)
                        .zeros(Column.AGG_SERVER_CHECK_STATUS);
        if (!servers.isEmpty()) {
            row.put(Column.DOWNTIME, backend.outages().downTimeSeconds(nowMs));
        }
        CounterColumns.compression(row, counters);
        CounterColumns.upstream(row, counters);
        CounterColumns.times(row, backend.times());
        if (backend.isHttp()) {
            CounterColumns.responses(row, counters);
            row.put(Column.REQ_TOT, counters.sum(Counter.REQUESTS));
            CounterColumns.cache(row, counters);
        }
        ProtocolColumns.backend(backend, row);
        ResilienceColumns.backend(backend, row);
        if (backend.held().limits() != null) {
            row.put(Column.HOLD_CUR, backend.held().requests())
                    .put(Column.HOLD_TOT, counters.sum(Counter.HOLDS))
                    .put(Column.HOLD_FAIL, counters.sum(Counter.HOLDS_FAILED));
        }
        return row.build();
    }

    private static long usable(List<ServerRuntime> servers, boolean backup) {
        return servers.stream()
                .filter(server -> server.config().backup() == backup)
                .filter(server -> server.usable() && server.userWeight() > 0)
                .count();
    }

    /**
     * Sums the weights of the servers in rotation, which are the backups if no active server is
     * usable.
     */
    private static long userWeight(BackendRuntime backend) {
        return backend.servers().stream()
                .filter(server -> server.config().backup() == backend.onBackups())
                .filter(ServerRuntime::usable)
                .mapToLong(ServerRuntime::userWeight)
                .sum();
    }

    private static long secondsSince(long thenMs, long nowMs) {
        return thenMs < 0 ? -1 : (nowMs - thenMs) / MS_PER_S;
    }

    /** Returns the algorithm's {@code balance} keyword. */
    private static String algorithm(Balance balance) {
        return switch (balance) {
            case Balance.RoundRobin _ -> "roundrobin";
            case Balance.SmoothRoundRobin _ -> "smooth-rr";
            case Balance.StaticRoundRobin _ -> "static-rr";
            case Balance.LeastConnections _ -> "leastconn";
            case Balance.LeastTime _ -> "least-time";
            case Balance.LoadHeader _ -> "load-header";
            case Balance.First _ -> "first";
            case Balance.AddressHash _ -> "ip-hash";
            case Balance.Source _ -> "source";
            case Balance.Uri _ -> "uri";
            case Balance.UrlParameter _ -> "url_param";
            case Balance.Header _ -> "hdr";
            case Balance.Random _ -> "random";
            case Balance.RdpCookie _ -> "rdp-cookie";
            case Balance.Hash _ -> "hash";
            case Balance.Destination _ -> "destination";
            case Balance.Lblc _ -> "lblc";
            case Balance.Lblcr _ -> "lblcr";
            case Balance.ShortestExpectedDelay _ -> "sed";
            case Balance.NeverQueue _ -> "nq";
        };
    }
}
