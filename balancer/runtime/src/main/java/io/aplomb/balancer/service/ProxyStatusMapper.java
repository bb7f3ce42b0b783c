package io.aplomb.balancer.service;

import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.BackendStatus;
import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.api.platform.ProxyStatus.FrontendStatus;
import io.aplomb.api.platform.ProxyStatus.ServerStatus;
import io.aplomb.api.platform.ProxyStatus.Traffic;
import io.aplomb.balancer.observability.stats.Column;
import io.aplomb.balancer.observability.stats.InfoField;
import io.aplomb.balancer.observability.stats.ProxyRows;
import io.aplomb.balancer.observability.stats.StatsRow;
import io.aplomb.balancer.observability.stats.StatsSnapshot;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.PipelineErrors;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts a load balancer's statistics to its status in the platform snapshot. */
final class ProxyStatusMapper {

    private static final String HTTP = "http";

    private ProxyStatusMapper() {}

    /**
     * Returns the status of all frontends and backends, in configuration order.
     *
     * @param configuration the files that the process was started with
     * @param proxies the source of the figures that HAProxy's statistics do not have
     */
    static ProxyStatus of(
            StatsSnapshot snapshot,
            List<String> configuration,
            RunningProxies proxies,
            List<CertificateStatus> certificates) {
        List<FrontendStatus> frontends = new ArrayList<>();
        List<BackendStatus> backends = new ArrayList<>();
        for (ProxyRows rows : snapshot.proxies()) {
            StatsRow frontend = rows.frontend();
            if (frontend != null) {
                frontends.add(frontend(frontend, proxies.frontend(frontend.proxyName())));
            }
            StatsRow backend = rows.backend();
            if (backend != null && !(frontend != null && rows.servers().isEmpty())) {
                backends.add(backend(backend, rows.servers(), proxies));
            }
        }
        return new ProxyStatus(
                number(snapshot, InfoField.PID),
                configuration,
                number(snapshot, InfoField.UPTIME_SEC),
                number(snapshot, InfoField.CURR_CONNS),
                number(snapshot, InfoField.MAXCONN),
                frontends,
                backends,
                proxies.caches().statuses(),
                certificates,
                PipelineErrors.status());
    }

    private static long number(StatsSnapshot snapshot, InfoField field) {
        return Long.parseLong(snapshot.info(field));
    }

    /**
     * Unlike HAProxy's statistics, the status does not count the checks of other machines as
     * requests.
     */
    private static FrontendStatus frontend(StatsRow row, @Nullable FrontendRuntime running) {
        long checks = running == null ? 0 : running.counters().sum(Counter.MONITOR_REQUESTS);
        long limit = row.number(Column.SLIM);
        boolean full = limit > 0 && row.number(Column.SCUR) >= limit;
        String status = row.text(Column.STATUS);
        return new FrontendStatus(
                row.proxyName(),
                row.text(Column.MODE),
                full && status.equals("OPEN") ? "FULL" : status,
                traffic(row, checks, running == null ? 0 : running.clientRequestRate()));
    }

    private static BackendStatus backend(
            StatsRow row, List<StatsRow> servers, RunningProxies proxies) {
        BackendRuntime running = proxies.backend(row.proxyName());
        var classification = running == null ? null : running.safeguards().classification();
        return new BackendStatus(
                row.proxyName(),
                row.text(Column.MODE),
                row.text(Column.STATUS),
                row.number(Column.QCUR),
                row.number(Column.DOWNTIME),
                traffic(row, 0, upstreamRequestRate(row)),
                servers.stream().map(server -> server(server, running)).toList(),
                running == null ? 0 : running.counters().sum(Counter.VISITS),
                running == null || classification == null
                        ? null
                        : classification
                                .classifier()
                                .withPages(classification.counts().read(), running.nowMs()));
    }

    private static ServerStatus server(StatsRow row, @Nullable BackendRuntime backend) {
        ServerRuntime running = backend == null ? null : backend.server(row.name());
        boolean classifies = backend != null && backend.safeguards().classification() != null;
        return new ServerStatus(
                row.name(),
                row.text(Column.ADDR),
                row.text(Column.STATUS),
                check(row),
                Math.toIntExact(row.number(Column.UWEIGHT)),
                row.number(Column.BCK) > 0,
                row.number(Column.QCUR),
                row.number(Column.LASTCHG),
                row.number(Column.DOWNTIME),
                row.number(Column.RTIME),
                traffic(row, 0, upstreamRequestRate(row)),
                running == null ? "" : running.ejection(),
                running != null && classifies ? running.feedback().outcomes().read() : null);
    }

    /**
     * Returns the request rate of a backend or server, where each HTTP request counts as a session.
     */
    private static long upstreamRequestRate(StatsRow row) {
        return row.text(Column.MODE).equals(HTTP) ? row.number(Column.RATE) : 0;
    }

    private static Traffic traffic(StatsRow row, long checks, long requestRate) {
        return new Traffic(
                row.number(Column.SCUR),
                row.number(Column.RATE),
                Math.max(0, row.number(Column.REQ_TOT) - checks),
                requestRate,
                row.number(Column.BIN),
                row.number(Column.BOUT),
                row.number(Column.EREQ)
                        + row.number(Column.ECON)
                        + row.number(Column.ERESP)
                        + row.number(Column.EINT),
                row.number(Column.DREQ)
                        + row.number(Column.DRESP)
                        + row.number(Column.DCON)
                        + row.number(Column.DSES),
                row.number(Column.HRSP_4XX),
                row.number(Column.HRSP_5XX));
    }

    /**
     * Describes the last check, as in {@code L7OK/200 in 1ms} or {@code L4CON in 0ms: Connection
     * refused}; empty if there is no check.
     */
    private static String check(StatsRow row) {
        // An asterisk means that the next check is in progress.
        String status = row.text(Column.CHECK_STATUS).replace("* ", "");
        if (status.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder(status);
        if (row.has(Column.CHECK_CODE)) {
            text.append('/').append(row.text(Column.CHECK_CODE));
        }
        if (row.has(Column.CHECK_DURATION)) {
            text.append(" in ").append(row.text(Column.CHECK_DURATION)).append("ms");
        }
        String info = row.text(Column.LAST_CHK);
        return info.isEmpty() ? text.toString() : text.append(": ").append(info).toString();
    }
}
