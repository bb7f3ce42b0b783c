package io.aplomb.databases.mysql;

import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.DatabaseWorkload.ClientSession;
import io.aplomb.api.platform.DatabaseWorkload.LockWait;
import io.aplomb.api.platform.DatabaseWorkload.StatementStatistics;
import io.aplomb.databases.server.HandOverCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The reader of the performance schema and of InnoDB's waits. It waits for no lock of a client.
 * Thread-safe.
 */
record MysqlWorkload(Instance instance) {
    /** The command is used when the server is overloaded. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final String SWITCHED_OFF =
            "The server keeps no statistics of statements, and does not report who locks a table. Give it the setting performance_schema=ON: for a platform, add 'tune: true' to its database.";

    private static final String SESSIONS =
            "SELECT id AS i, user AS u, db AS db, command AS c, state AS s, time AS t, LEFT(info, 2000) AS q FROM information_schema.processlist ORDER BY time DESC, id";

    private static final String MARIADB_ROW_WAITS =
            """
            SELECT w.trx_mysql_thread_id AS w, b.trx_mysql_thread_id AS b FROM information_schema.innodb_lock_waits
            JOIN information_schema.innodb_trx w ON w.trx_id = requesting_trx_id
            JOIN information_schema.innodb_trx b ON b.trx_id = blocking_trx_id
            """;

    private static final String MYSQL_ROW_WAITS =
            """
            SELECT w.processlist_id AS w, b.processlist_id AS b FROM performance_schema.data_lock_waits
            JOIN performance_schema.threads w ON w.thread_id = requesting_thread_id
            JOIN performance_schema.threads b ON b.thread_id = blocking_thread_id
            """;

    /**
     * The holders of a metadata lock that a session awaits. The locks of ordinary reads and writes
     * do not conflict with each other, so such a statement waits only for another kind.
     */
    private static final String TABLE_WAITS =
            """
            SELECT w.processlist_id AS w, b.processlist_id AS b FROM performance_schema.metadata_locks p
            JOIN performance_schema.metadata_locks g ON g.object_type = p.object_type AND g.lock_status = 'GRANTED'
                AND g.object_schema <=> p.object_schema AND g.object_name <=> p.object_name
            JOIN performance_schema.threads w ON w.thread_id = p.owner_thread_id
            JOIN performance_schema.threads b ON b.thread_id = g.owner_thread_id
            WHERE p.lock_status = 'PENDING' AND w.thread_id <> b.thread_id
                AND NOT (p.lock_type IN ('SHARED_READ', 'SHARED_WRITE') AND g.lock_type IN ('SHARED_READ', 'SHARED_WRITE'))
            """;

    DatabaseWorkload read() throws IOException {
        String node = instance.environment().node();
        try (Session session = instance.connect(LIMIT)) {
            List<LockWait> waits = waits(session);
            return session.holds("@@performance_schema")
                    ? new DatabaseWorkload(
                            node,
                            statements(session, "avg_timer_wait"),
                            statements(session, "count_star"),
                            waits,
                            "")
                    : new DatabaseWorkload(node, List.of(), List.of(), waits, SWITCHED_OFF);
        }
    }

    private static List<StatementStatistics> statements(Session session, String order)
            throws IOException {
        // The daemon's sessions have no current database. The timers count picoseconds.
        return session
                .rows(
                        """
                        SELECT schema_name AS db, count_star AS calls, sum_timer_wait / 1e9 AS ms, digest_text AS q
                        FROM performance_schema.events_statements_summary_by_digest
                        WHERE schema_name NOT REGEXP '^aplomb(_|$)' AND digest_text NOT LIKE 'USE %%' AND count_star > 0 ORDER BY %s DESC LIMIT %d
                        """
                                .formatted(order, DatabaseWorkload.MAX_STATEMENTS))
                .stream()
                .map(row ->
                        new StatementStatistics(
                                row.get("db"),
                                row.number("calls"),
                                Double.parseDouble(row.get("ms")),
                                row.get("q")))
                .toList();
    }

    private List<LockWait> waits(Session session) throws IOException {
        Map<Long, Set<Long>> blockers = new HashMap<>();
        for (String query :
                List.of(
                        switch (instance.dialect()) {
                            case MariadbDialect _ -> MARIADB_ROW_WAITS;
                            case MysqlDialect _ -> MYSQL_ROW_WAITS;
                        },
                        TABLE_WAITS)) {
            for (Session.Row row : session.rows(query)) {
                blockers.computeIfAbsent(row.number("w"), _ -> new HashSet<>())
                        .add(row.number("b"));
            }
        }
        List<Session.Row> sessions = session.rows(SESSIONS);
        List<LockWait> waits = new ArrayList<>();
        for (Session.Row row : sessions) {
            Set<Long> ids = blockers.getOrDefault(row.number("i"), Set.of());
            if (waits.size() < DatabaseWorkload.MAX_WAITS
                    && (!ids.isEmpty() || row.get("s").matches("Waiting for .* lock"))) {
                List<ClientSession> holders =
                        sessions.stream()
                                .filter(other -> ids.contains(other.number("i")))
                                .limit(HandOverCheck.MAX_LISTED)
                                .map(MysqlWorkload::session)
                                .toList();
                waits.add(
                        new LockWait(row.get("db"), row.number("t") * 1000, session(row), holders));
            }
        }
        return waits;
    }

    private static ClientSession session(Session.Row row) {
        return new ClientSession(
                row.number("i"), row.get("u"), row.get("c").equals("Sleep"), row.get("q"));
    }
}
