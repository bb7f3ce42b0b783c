package io.aplomb.databases.postgresql;

import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.DatabaseWorkload.ClientSession;
import io.aplomb.api.platform.DatabaseWorkload.LockWait;
import io.aplomb.api.platform.DatabaseWorkload.StatementStatistics;
import io.aplomb.databases.server.HandOverCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reader of pg_stat_statements and pg_stat_activity. It waits for no lock of a client.
 * Thread-safe.
 */
record PostgresqlWorkload(String node, Instance instance) {
    /** The command is used when the server is overloaded. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final String NOT_LOADED =
            "The server keeps no statistics of statements. Install pg_stat_statements, and add it to shared_preload_libraries: for a platform, in the 'settings' of its database.";

    private static final String SCHEMA =
            "SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'pg_stat_statements'";

    private static final String WAITS =
            """
            WITH waiting AS (
                SELECT * FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND backend_type = 'client backend'
                ORDER BY query_start LIMIT %d)
            SELECT w.datname, (1000 * extract(epoch FROM now() - w.query_start))::bigint AS wait_ms,
                   w.pid, w.usename, w.state, w.query, b.pid AS blocker_pid,
                   coalesce(b.usename, b.backend_type) AS blocker_usename, b.state AS blocker_state, b.query AS blocker_query
            FROM waiting w LEFT JOIN LATERAL (
                SELECT * FROM pg_stat_activity WHERE pid IN (SELECT unnest(pg_blocking_pids(w.pid)))
                ORDER BY xact_start LIMIT %d) b ON true
            ORDER BY w.query_start, w.pid, b.xact_start
            """
                    .formatted(DatabaseWorkload.MAX_WAITS, HandOverCheck.MAX_LISTED);

    /**
     * Returns the options with which the server counts its statements. There are none if the
     * administrator preloads libraries, or if the package with this one is not installed. Utility
     * statements are not counted, because their texts can have passwords.
     */
    static List<String> startOptions(Installation installation)
            throws IOException, InterruptedException {
        boolean installed =
                Stream.of("lib", "lib/postgresql", "lib64/pgsql")
                        .map(installation.programs()::resolveSibling)
                        .anyMatch(each -> Files.exists(each.resolve("pg_stat_statements.so")));
        return installed && installation.configured("shared_preload_libraries").isEmpty()
                ? List.of(
                        "-c",
                        "shared_preload_libraries=pg_stat_statements",
                        "-c",
                        "pg_stat_statements.track_utility=off")
                : List.of();
    }

    DatabaseWorkload read() throws IOException {
        try (Session session = instance.connect(Session.MONITOR, LIMIT)) {
            List<LockWait> waits = waits(session);
            String note = prepare(session);
            if (!note.isEmpty()) {
                return new DatabaseWorkload(node, List.of(), List.of(), waits, note);
            }
            return new DatabaseWorkload(
                    node,
                    statements(session, "sum(total_exec_time) / sum(calls)"),
                    statements(session, "sum(calls)"),
                    waits,
                    "");
        }
    }

    /** Creates the view of the statistics if it is missing, or returns why they cannot be read. */
    private static String prepare(Session session) throws IOException {
        if (!session.holds(
                "EXISTS (SELECT FROM pg_settings WHERE name = 'pg_stat_statements.max')")) {
            return NOT_LOADED;
        } else if (session.text(SCHEMA).isEmpty()) {
            if (session.holds("pg_is_in_recovery()")) {
                return "A replica shows its statements once this command has run for the primary.";
            }
            session.execute("CREATE EXTENSION IF NOT EXISTS pg_stat_statements SCHEMA aplomb");
        }
        return "";
    }

    private static List<StatementStatistics> statements(Session session, String order)
            throws IOException {
        // The temporary users of a change of password are the application's. The check of
        // its access logs in as the application, so its statements are left out by their text.
        return session
                .query(
                        """
                        SELECT datname, sum(calls) AS runs, sum(total_exec_time) AS total_ms, left(min(query), 2000) AS sample FROM %s.pg_stat_statements
                        JOIN pg_database d ON d.oid = dbid JOIN pg_roles r ON r.oid = userid
                        WHERE rolname !~ '^aplomb_(?!as_)' AND datname <> 'postgres' AND calls > 0
                          AND query !~ '^(SHOW transaction_read_only|SET (transaction|idle_session)_timeout = \\S+|SET application_name = .*)$'
                        GROUP BY datname, queryid ORDER BY %s DESC LIMIT %d
                        """
                                .formatted(
                                        session.text(SCHEMA),
                                        order,
                                        DatabaseWorkload.MAX_STATEMENTS))
                .stream()
                .map(row ->
                        new StatementStatistics(
                                row.get("datname"),
                                row.number("runs"),
                                Double.parseDouble(row.get("total_ms")),
                                row.get("sample")))
                .toList();
    }

    private static List<LockWait> waits(Session session) throws IOException {
        Map<String, List<Session.Row>> bySession =
                session.query(WAITS).stream()
                        .collect(
                                Collectors.groupingBy(
                                        row -> row.get("pid"),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<LockWait> waits = new ArrayList<>();
        for (List<Session.Row> rows : bySession.values()) {
            Session.Row first = rows.getFirst();
            List<ClientSession> blockers =
                    rows.stream()
                            .filter(row -> !row.get("blocker_pid").isEmpty())
                            .map(row -> session(row, "blocker_"))
                            .toList();
            waits.add(
                    new LockWait(
                            first.get("datname"),
                            Math.max(0, first.number("wait_ms")),
                            session(first, ""),
                            blockers));
        }
        return waits;
    }

    private static ClientSession session(Session.Row row, String prefix) {
        return new ClientSession(
                row.number(prefix + "pid"),
                row.get(prefix + "usename"),
                row.get(prefix + "state").startsWith("idle"),
                row.get(prefix + "query"));
    }
}
