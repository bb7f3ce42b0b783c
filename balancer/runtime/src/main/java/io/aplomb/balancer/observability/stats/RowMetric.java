package io.aplomb.balancer.observability.stats;

import java.util.List;
import java.util.Locale;

/**
 * The Prometheus metrics of frontends, listeners, backends and servers, named as in HAProxy's
 * exporter. A metric's name is the lower-case constant name with a prefix such as {@code
 * haproxy_frontend_}.
 */
enum RowMetric {
    CURRENT_QUEUE(Column.QCUR, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    MAX_QUEUE(Column.QMAX, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    CURRENT_SESSIONS(
            Column.SCUR,
            Kind.GAUGE,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    MAX_SESSIONS(
            Column.SMAX,
            Kind.GAUGE,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    LIMIT_SESSIONS(
            Column.SLIM,
            Kind.GAUGE,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    SESSIONS_TOTAL(
            Column.STOT,
            Kind.COUNTER,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    BYTES_IN_TOTAL(
            Column.BIN,
            Kind.COUNTER,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    BYTES_OUT_TOTAL(
            Column.BOUT,
            Kind.COUNTER,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    REQUESTS_DENIED_TOTAL(
            Column.DREQ,
            Kind.COUNTER,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND),
    RESPONSES_DENIED_TOTAL(
            Column.DRESP,
            Kind.COUNTER,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    REQUEST_ERRORS_TOTAL(Column.EREQ, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.LISTENER),
    CONNECTION_ERRORS_TOTAL(Column.ECON, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    RESPONSE_ERRORS_TOTAL(Column.ERESP, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    RETRY_WARNINGS_TOTAL(Column.WRETR, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    REDISPATCH_WARNINGS_TOTAL(
            Column.WREDIS, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    STATUS(
            Column.STATUS,
            Kind.GAUGE,
            Form.STATES,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    WEIGHT(Column.WEIGHT, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    ACTIVE_SERVERS(Column.ACT, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND),
    BACKUP_SERVERS(Column.BCK, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND),
    CHECK_FAILURES_TOTAL(Column.CHKFAIL, Kind.COUNTER, Form.PLAIN, RowKind.SERVER),
    CHECK_UP_DOWN_TOTAL(Column.CHKDOWN, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    CHECK_LAST_CHANGE_SECONDS(
            Column.LASTCHG, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    DOWNTIME_SECONDS_TOTAL(
            Column.DOWNTIME, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    QUEUE_LIMIT(Column.QLIMIT, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    CURRENT_THROTTLE(Column.THROTTLE, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    LOADBALANCED_TOTAL(Column.LBTOT, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    LIMIT_SESSION_RATE(Column.RATE_LIM, Kind.GAUGE, Form.PLAIN, RowKind.FRONTEND),
    MAX_SESSION_RATE(
            Column.RATE_MAX,
            Kind.GAUGE,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.BACKEND,
            RowKind.SERVER),
    CHECK_STATUS(Column.CHECK_STATUS, Kind.GAUGE, Form.STATES, RowKind.SERVER),
    CHECK_CODE(Column.CHECK_CODE, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    CHECK_DURATION_SECONDS(Column.CHECK_DURATION, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.SERVER),
    HTTP_RESPONSES_TOTAL(
            Column.HRSP_1XX,
            Kind.COUNTER,
            Form.CODES,
            RowKind.FRONTEND,
            RowKind.BACKEND,
            RowKind.SERVER),
    HTTP_REQUESTS_RATE_MAX(Column.REQ_RATE_MAX, Kind.GAUGE, Form.PLAIN, RowKind.FRONTEND),
    HTTP_REQUESTS_TOTAL(
            Column.REQ_TOT, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.BACKEND),
    CLIENT_ABORTS_TOTAL(Column.CLI_ABRT, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    SERVER_ABORTS_TOTAL(Column.SRV_ABRT, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    HTTP_COMP_BYTES_IN_TOTAL(
            Column.COMP_IN, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.BACKEND),
    HTTP_COMP_BYTES_OUT_TOTAL(
            Column.COMP_OUT, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.BACKEND),
    HTTP_COMP_BYTES_BYPASSED_TOTAL(
            Column.COMP_BYP, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.BACKEND),
    HTTP_COMP_RESPONSES_TOTAL(
            Column.COMP_RSP, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.BACKEND),
    LAST_SESSION_SECONDS(Column.LASTSESS, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    QUEUE_TIME_AVERAGE_SECONDS(
            Column.QTIME, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.BACKEND, RowKind.SERVER),
    CONNECT_TIME_AVERAGE_SECONDS(
            Column.CTIME, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.BACKEND, RowKind.SERVER),
    RESPONSE_TIME_AVERAGE_SECONDS(
            Column.RTIME, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.BACKEND, RowKind.SERVER),
    TOTAL_TIME_AVERAGE_SECONDS(
            Column.TTIME, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.BACKEND, RowKind.SERVER),
    CONNECTIONS_RATE_MAX(Column.CONN_RATE_MAX, Kind.GAUGE, Form.PLAIN, RowKind.FRONTEND),
    CONNECTIONS_TOTAL(Column.CONN_TOT, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND),
    INTERCEPTED_REQUESTS_TOTAL(Column.INTERCEPTED, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND),
    DENIED_CONNECTIONS_TOTAL(
            Column.DCON, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.LISTENER),
    DENIED_SESSIONS_TOTAL(
            Column.DSES, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.LISTENER),
    FAILED_HEADER_REWRITING_TOTAL(
            Column.WREW,
            Kind.COUNTER,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    CONNECTION_ATTEMPTS_TOTAL(
            Column.CONNECT, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    CONNECTION_REUSES_TOTAL(
            Column.REUSE, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    HTTP_CACHE_LOOKUPS_TOTAL(
            Column.CACHE_LOOKUPS, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.BACKEND),
    HTTP_CACHE_HITS_TOTAL(
            Column.CACHE_HITS, Kind.COUNTER, Form.PLAIN, RowKind.FRONTEND, RowKind.BACKEND),
    IDLE_CONNECTIONS_CURRENT(Column.SRV_ICUR, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    IDLE_CONNECTIONS_LIMIT(Column.SRC_ILIM, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    MAX_QUEUE_TIME_SECONDS(
            Column.QTIME_MAX, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.BACKEND, RowKind.SERVER),
    MAX_CONNECT_TIME_SECONDS(
            Column.CTIME_MAX, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.BACKEND, RowKind.SERVER),
    MAX_RESPONSE_TIME_SECONDS(
            Column.RTIME_MAX, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.BACKEND, RowKind.SERVER),
    MAX_TOTAL_TIME_SECONDS(
            Column.TTIME_MAX, Kind.GAUGE, Form.SECONDS_OF_MS, RowKind.BACKEND, RowKind.SERVER),
    HELD_REQUESTS(Column.HOLD_CUR, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND),
    HELD_REQUESTS_TOTAL(Column.HOLD_TOT, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND),
    HELD_REQUESTS_FAILED_TOTAL(Column.HOLD_FAIL, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND),
    EJECTED(Column.EJECT_CUR, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    EJECTIONS_TOTAL(Column.EJECT_TOT, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    CIRCUIT_OPEN(Column.CIRCUIT_OPEN, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND),
    CIRCUIT_TRIPS_TOTAL(Column.CIRCUIT_TRIPS, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND),
    CIRCUIT_DENIED_TOTAL(Column.CIRCUIT_DENIED, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND),
    RETRIES_DENIED_TOTAL(Column.RETRY_DENIED, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND),
    MIRROR_REQUESTS_TOTAL(Column.MIRROR_TOT, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND),
    MIRROR_DROPPED_TOTAL(Column.MIRROR_DROP, Kind.COUNTER, Form.PLAIN, RowKind.BACKEND),
    BALANCE_TIME_MICROSECONDS(Column.LB_TIME, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    REPORTED_LOAD_PERCENT(Column.LB_LOAD, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    INTERNAL_ERRORS_TOTAL(
            Column.EINT,
            Kind.COUNTER,
            Form.PLAIN,
            RowKind.FRONTEND,
            RowKind.LISTENER,
            RowKind.BACKEND,
            RowKind.SERVER),
    UNSAFE_IDLE_CONNECTIONS_CURRENT(Column.IDLE_CONN_CUR, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    SAFE_IDLE_CONNECTIONS_CURRENT(Column.SAFE_CONN_CUR, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    USED_CONNECTIONS_CURRENT(Column.USED_CONN_CUR, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    NEED_CONNECTIONS_CURRENT(Column.NEED_CONN_EST, Kind.GAUGE, Form.PLAIN, RowKind.SERVER),
    UWEIGHT(Column.UWEIGHT, Kind.GAUGE, Form.PLAIN, RowKind.BACKEND, RowKind.SERVER),
    AGG_SERVER_STATUS(Column.STATUS, Kind.GAUGE, Form.SERVERS_BY_STATE, RowKind.BACKEND),
    /** Former name of {@link #AGG_SERVER_STATUS}. */
    AGG_SERVER_CHECK_STATUS(Column.STATUS, Kind.GAUGE, Form.SERVERS_BY_STATE, RowKind.BACKEND),
    AGG_CHECK_STATUS(Column.CHECK_STATUS, Kind.GAUGE, Form.SERVERS_BY_STATE, RowKind.BACKEND);

    /** The Prometheus metric type. */
    enum Kind {
        GAUGE,
        COUNTER
    }

    /** Conversion of a column into samples. */
    enum Form {
        PLAIN,
        /** Converts milliseconds to seconds. */
        SECONDS_OF_MS,
        /** One sample per state, with value 1 for the current state. */
        STATES,
        /** One sample per state, with the number of the backend's servers in that state. */
        SERVERS_BY_STATE,
        /** One sample for each class of HTTP status. */
        CODES
    }

    private final Column column;
    private final Kind kind;
    private final Form form;
    private final List<RowKind> rows;

    RowMetric(Column column, Kind kind, Form form, RowKind... rows) {
        this.column = column;
        this.kind = kind;
        this.form = form;
        this.rows = List.of(rows);
    }

    Column column() {
        return column;
    }

    Kind kind() {
        return kind;
    }

    Form form() {
        return form;
    }

    String description() {
        return switch (form) {
            case PLAIN -> column.description();
            case SECONDS_OF_MS -> column.description().replace("Milliseconds", "Seconds");
            case STATES -> column.description() + ": 1 for the present one";
            case SERVERS_BY_STATE -> column.description() + ": how many servers have each";
            case CODES -> "Responses by class of status";
        };
    }

    /** Returns whether rows of the given kind have this metric. */
    boolean isOf(RowKind row) {
        return rows.contains(row);
    }

    String nameOf(RowKind row) {
        return "haproxy_%s_%s"
                .formatted(row.name().toLowerCase(Locale.ROOT), name().toLowerCase(Locale.ROOT));
    }
}
