package io.aplomb.balancer.observability.stats;

import static java.util.Map.entry;

import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.host.metrics.PrometheusWriter;
import io.aplomb.host.metrics.PrometheusWriter.Metric;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formatter for the Prometheus text format, using the metric names of HAProxy's exporter. */
final class PrometheusText {

    private static final List<Map.Entry<String, InfoField>> PROCESS =
            List.of(
                    entry("nbthread", InfoField.NBTHREAD),
                    entry("nbproc", InfoField.NBPROC),
                    entry("relative_process_id", InfoField.PROCESS_NUM),
                    entry("uptime_seconds", InfoField.UPTIME_SEC),
                    entry("pool_failures_total", InfoField.POOL_FAILED),
                    entry("max_fds", InfoField.ULIMIT_N),
                    entry("max_sockets", InfoField.MAXSOCK),
                    entry("max_connections", InfoField.MAXCONN),
                    entry("hard_max_connections", InfoField.HARD_MAXCONN),
                    entry("current_connections", InfoField.CURR_CONNS),
                    entry("connections_total", InfoField.CUM_CONNS),
                    entry("requests_total", InfoField.CUM_REQ),
                    entry("max_ssl_connections", InfoField.MAX_SSL_CONNS),
                    entry("current_ssl_connections", InfoField.CURR_SSL_CONNS),
                    entry("ssl_connections_total", InfoField.CUM_SSL_CONNS),
                    entry("max_pipes", InfoField.MAXPIPES),
                    entry("pipes_used_total", InfoField.PIPES_USED),
                    entry("pipes_free_total", InfoField.PIPES_FREE),
                    entry("current_connection_rate", InfoField.CONN_RATE),
                    entry("limit_connection_rate", InfoField.CONN_RATE_LIMIT),
                    entry("max_connection_rate", InfoField.MAX_CONN_RATE),
                    entry("current_session_rate", InfoField.SESS_RATE),
                    entry("limit_session_rate", InfoField.SESS_RATE_LIMIT),
                    entry("max_session_rate", InfoField.MAX_SESS_RATE),
                    entry("current_ssl_rate", InfoField.SSL_RATE),
                    entry("limit_ssl_rate", InfoField.SSL_RATE_LIMIT),
                    entry("max_ssl_rate", InfoField.MAX_SSL_RATE),
                    entry("current_frontend_ssl_key_rate", InfoField.SSL_FRONTEND_KEY_RATE),
                    entry("max_frontend_ssl_key_rate", InfoField.SSL_FRONTEND_MAX_KEY_RATE),
                    entry("frontend_ssl_reuse", InfoField.SSL_FRONTEND_SESSION_REUSE_PCT),
                    entry("current_backend_ssl_key_rate", InfoField.SSL_BACKEND_KEY_RATE),
                    entry("max_backend_ssl_key_rate", InfoField.SSL_BACKEND_MAX_KEY_RATE),
                    entry("ssl_cache_lookups_total", InfoField.SSL_CACHE_LOOKUPS),
                    entry("ssl_cache_misses_total", InfoField.SSL_CACHE_MISSES),
                    entry("http_comp_bytes_in_total", InfoField.COMPRESS_BPS_IN),
                    entry("http_comp_bytes_out_total", InfoField.COMPRESS_BPS_OUT),
                    entry("limit_http_comp", InfoField.COMPRESS_BPS_RATE_LIM),
                    entry("current_tasks", InfoField.TASKS),
                    entry("current_run_queue", InfoField.RUN_QUEUE),
                    entry("idle_time_percent", InfoField.IDLE_PCT),
                    entry("stopping", InfoField.STOPPING),
                    entry("jobs", InfoField.JOBS),
                    entry("unstoppable_jobs", InfoField.UNSTOPPABLE_JOBS),
                    entry("listeners", InfoField.LISTENERS),
                    entry("active_peers", InfoField.ACTIVE_PEERS),
                    entry("connected_peers", InfoField.CONNECTED_PEERS),
                    entry("dropped_logs_total", InfoField.DROPPED_LOGS),
                    entry("busy_polling_enabled", InfoField.BUSY_POLLING),
                    entry("failed_resolutions", InfoField.FAILED_RESOLUTIONS),
                    entry("bytes_out_total", InfoField.TOTAL_BYTES_OUT),
                    entry("spliced_bytes_out_total", InfoField.TOTAL_SPLICDED_BYTES_OUT),
                    entry("bytes_out_rate", InfoField.BYTES_OUT_RATE),
                    entry("recv_logs_total", InfoField.CUM_RECV_LOGS),
                    entry("build_info", InfoField.BUILD_INFO),
                    entry("max_memory_bytes", InfoField.MEMMAX_BYTES),
                    entry("pool_allocated_bytes", InfoField.POOL_ALLOC_BYTES),
                    entry("pool_used_bytes", InfoField.POOL_USED_BYTES),
                    entry("start_time_seconds", InfoField.START_TIME_SEC),
                    entry("regex_limit_hits_total", InfoField.REGEX_LIMIT_HITS));

    private static final List<String> UP_DOWN = List.of("DOWN", "UP");
    private static final List<String> LISTENER_STATES = List.of("WAITING", "OPEN", "FULL");
    private static final List<String> SERVER_STATES =
            List.of("DOWN", "UP", "MAINT", "DRAIN", "NOLB");
    private static final List<String> CHECK_STATES = checkStates();

    private static final List<Column> CODES =
            List.of(
                    Column.HRSP_1XX,
                    Column.HRSP_2XX,
                    Column.HRSP_3XX,
                    Column.HRSP_4XX,
                    Column.HRSP_5XX,
                    Column.HRSP_OTHER);

    /** Columns omitted for a server without health checks. */
    private static final List<Column> CHECK_COLUMNS =
            List.of(Column.CHECK_STATUS, Column.CHECK_CODE, Column.CHECK_DURATION);

    /** Server rows by backend id. */
    private final Map<Integer, List<StatsRow>> servers;

    private final StatsSnapshot snapshot;
    private final MetricsQuery query;
    private final PrometheusWriter page = new PrometheusWriter();

    PrometheusText(StatsSnapshot snapshot, MetricsQuery query) {
        this.snapshot = snapshot;
        this.query = query;
        this.servers =
                snapshot.proxies().stream()
                        .flatMap(proxy -> proxy.servers().stream())
                        .collect(Collectors.groupingBy(StatsRow::proxyId));
    }

    String write(Collection<StickTable> tables) {
        if (query.wants(MetricsQuery.Scope.GLOBAL)) {
            process();
        }
        for (RowKind kind :
                List.of(RowKind.FRONTEND, RowKind.LISTENER, RowKind.BACKEND, RowKind.SERVER)) {
            if (query.wants(MetricsQuery.Scope.of(kind))) {
                rows(kind);
            }
        }
        if (query.wants(MetricsQuery.Scope.STICKTABLE)) {
            tables(tables);
        }
        return page.text();
    }

    private static List<String> checkStates() {
        return Arrays.stream(CheckStatus.values())
                .filter(each -> each != CheckStatus.UNKNOWN && each != CheckStatus.INITIALIZING)
                .filter(each -> each != CheckStatus.CHECKED)
                .map(CheckStatus::code)
                .toList();
    }

    private void process() {
        for (Map.Entry<String, InfoField> each : PROCESS) {
            InfoField field = each.getValue();
            if (!snapshot.shows(field)) {
                continue;
            }
            boolean counter =
                    each.getKey().endsWith("_total") || field == InfoField.FAILED_RESOLUTIONS;
            String name = "haproxy_process_" + each.getKey();
            Metric metric = declare(name, counter, field.description());
            if (field == InfoField.BUILD_INFO) {
                metric.add(1, List.of("version", snapshot.info(InfoField.VERSION)));
            } else {
                metric.add(Double.parseDouble(snapshot.info(field)), List.of());
            }
        }
    }

    private void rows(RowKind kind) {
        StatsFilter filter = new StatsFilter(-1, kind.mask(), -1, false, query.noMaintenance());
        List<StatsRow> all = StatsText.rows(snapshot, filter).toList();
        for (RowMetric metric : RowMetric.values()) {
            Column column = metric.column();
            List<StatsRow> rows =
                    column.isExtension()
                            ? all.stream().filter(row -> row.has(column)).toList()
                            : all;
            if (metric.isOf(kind) && !rows.isEmpty()) {
                boolean counter = metric.kind() == RowMetric.Kind.COUNTER;
                Metric out = declare(metric.nameOf(kind), counter, metric.description());
                rows.forEach(row -> samples(out, metric, row));
            }
        }
    }

    private void samples(Metric out, RowMetric metric, StatsRow row) {
        if (row.kind() == RowKind.SERVER
                && CHECK_COLUMNS.contains(metric.column())
                && !row.has(Column.CHECK_STATUS)) {
            return;
        }
        List<String> labels = labels(row);
        switch (metric.form()) {
            case PLAIN -> out.add(number(row, metric.column()), labels);
            case SECONDS_OF_MS -> out.add(row.number(metric.column()) / 1_000.0, labels);
            case CODES -> {
                if (row.has(Column.HRSP_1XX)) {
                    for (Column code : CODES) {
                        String value = code.label().substring("hrsp_".length());
                        out.add(number(row, code), labels, "code", value);
                    }
                }
            }
            case STATES -> states(out, labels, metric, row.kind(), List.of(row));
            case SERVERS_BY_STATE ->
                    states(
                            out,
                            labels,
                            metric,
                            RowKind.SERVER,
                            servers.getOrDefault(row.proxyId(), List.of()));
        }
    }

    /** Writes one sample per state, with the number of rows in that state. */
    private void states(
            Metric out, List<String> labels, RowMetric metric, RowKind kind, List<StatsRow> rows) {
        if (rows.isEmpty()) {
            return;
        }
        boolean check = metric.column() == Column.CHECK_STATUS;
        List<String> present =
                rows.stream().map(row -> check ? checkState(row) : state(row)).toList();
        for (String state : check ? CHECK_STATES : states(kind)) {
            out.add(Collections.frequency(present, state), labels, "state", state);
        }
    }

    private static List<String> states(RowKind kind) {
        return switch (kind) {
            case FRONTEND, BACKEND -> UP_DOWN;
            case LISTENER -> LISTENER_STATES;
            case SERVER -> SERVER_STATES;
        };
    }

    private static String checkState(StatsRow row) {
        String status = row.text(Column.CHECK_STATUS);
        return status.startsWith("* ") ? status.substring(2) : status;
    }

    private static String state(StatsRow row) {
        String status = row.text(Column.STATUS);
        return switch (row.kind()) {
            case FRONTEND -> status.equals("OPEN") ? "UP" : "DOWN";
            case LISTENER -> status;
            case BACKEND, SERVER -> {
                int end = status.indexOf(' ');
                String firstToken = end < 0 ? status : status.substring(0, end);
                yield firstToken.equals("no") ? "UP" : firstToken;
            }
        };
    }

    private static double number(StatsRow row, Column column) {
        return row.has(column) || column == Column.CHECK_CODE
                ? (double) row.number(column)
                : Double.NaN;
    }

    private static List<String> labels(StatsRow row) {
        return switch (row.kind()) {
            case FRONTEND, BACKEND -> List.of("proxy", row.proxyName());
            case LISTENER -> List.of("proxy", row.proxyName(), "listener", row.name());
            case SERVER -> List.of("proxy", row.proxyName(), "server", row.name());
        };
    }

    private void tables(Collection<StickTable> tables) {
        Metric size = page.gauge("haproxy_sticktable_size", "Stick table size.");
        Metric used =
                page.gauge(
                        "haproxy_sticktable_used", "Number of entries used in this stick table.");
        for (StickTable table : tables) {
            List<String> labels = List.of("name", table.name(), "type", table.typeName());
            size.add((double) (table.used() + table.available()), labels);
            used.add((double) table.used(), labels);
        }
    }

    private Metric declare(String name, boolean counter, String description) {
        return counter ? page.counter(name, description) : page.gauge(name, description);
    }
}
