package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.Contents;
import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The connection through which a verification reads the applications' tables. A statement that
 * delays another session or the replay is cancelled.
 *
 * <p>The planner runs functions that a table's owner has written, so the role is no superuser, and
 * each statement has a read-only transaction that is rolled back. One thread uses the object, and
 * another calls {@link #supervise} and {@link #close}.
 */
final class VerifyingSession implements AutoCloseable {
    /** The role that can read all data and change none. Only the daemon can log in as it. */
    static final String ROLE = "aplomb_verifier";

    /** The states data_corrupted and index_corrupted. */
    private static final Set<String> CORRUPT = Set.of("XX001", "XX002");

    /** The longest time for which another session waits, apart from the interval of the checks. */
    private static final long GRACE_MS = 400;

    /**
     * Makes the text of a value independent of each server's configuration. If an owner's function
     * changes one of these, the rollback restores it.
     */
    private static final String SETTINGS =
            """
            SET bytea_output = hex; SET extra_float_digits = 3;
            SET IntervalStyle = postgres; SET DateStyle = 'ISO, YMD'; SET TimeZone = UTC;
            SET lc_monetary = 'C'; SET quote_all_identifiers = off;
            SET enable_seqscan = off; SET enable_tidscan = on; SET max_parallel_workers_per_gather = 0
            """;

    private final String node;
    private final Instance instance;
    private String database = "";
    private volatile @Nullable Session session;
    private volatile @Nullable Session monitor;
    private volatile long pid;

    /** The start of the running statement or of the kept snapshot; 0 if there is none. */
    private volatile long busySinceMs;

    private volatile boolean keepsSnapshot;
    private volatile boolean yielded;
    private volatile boolean closed;

    VerifyingSession(String node, Instance instance) {
        this.node = node;
        this.instance = instance;
    }

    /**
     * Returns the rows of a query in a database.
     *
     * @throws Contents.DamagedException if the server has found corrupt data
     */
    List<Session.Row> rows(String wanted, String query) throws IOException {
        try {
            Session current = connected(wanted);
            yielded = false;
            busySinceMs = SystemClock.nowMs();
            List<Session.Row> rows =
                    current.rowsWithin(
                            Duration.ofHours(12), "BEGIN READ ONLY; " + query + "; ROLLBACK");
            busySinceMs = 0;
            return rows;
        } catch (IOException failed) {
            disconnect();
            if (CORRUPT.contains(Session.sqlState(failed))) {
                throw new Contents.DamagedException(node, String.valueOf(failed.getMessage()));
            }
            throw yielded ? new IOException("other sessions were waiting for it", failed) : failed;
        }
    }

    /** Keeps a transaction with a snapshot open in a database, until {@link #disconnect}. */
    void keepSnapshot(String wanted) throws IOException {
        if (!keepsSnapshot) {
            connected(wanted)
                    .execute(
                            "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;"
                                    + " SET LOCAL idle_in_transaction_session_timeout = 0; SELECT");
            keepsSnapshot = true;
            busySinceMs = SystemClock.nowMs();
        }
    }

    /** Returns the first value of a query, which is empty if there is none. */
    String text(String wanted, String query) throws IOException {
        List<Session.Row> rows = rows(wanted, query);
        return rows.isEmpty() ? "" : rows.getFirst().values().getFirst();
    }

    /**
     * Returns whether a database accepts connections. The list needs a connection of its own, which
     * takes longer than the comparison of a small table.
     */
    boolean exists(String wanted) throws IOException {
        return (session != null && database.equals(wanted))
                || instance.databases().contains(wanted);
    }

    private Session connected(String wanted) throws IOException {
        Session known = session;
        if (known != null && database.equals(wanted)) {
            return known;
        }
        disconnect();
        Session opened = instance.connect(ROLE, wanted, Session.TIMEOUT);
        session = opened;
        database = wanted;
        opened.execute(SETTINGS);
        pid = Long.parseLong(opened.text("SELECT pg_backend_pid()"));
        if (closed) {
            throw new IOException("the verification has ended");
        }
        return opened;
    }

    /** Returns a superuser's connection, which must not read the applications' tables. */
    Session monitor() throws IOException {
        Session known = monitor;
        if (known == null || !known.isOpen()) {
            known = instance.connect(Session.MONITOR, Session.TIMEOUT);
            monitor = known;
        }
        return known;
    }

    /** Cancels the statement if it has run for a while, and is in another's way. */
    void supervise() throws IOException {
        long sinceMs = busySinceMs;
        if (sinceMs != 0
                && SystemClock.nowMs() - sinceMs >= GRACE_MS
                && monitor()
                        .holds(
                                """
                                EXISTS (SELECT FROM pg_stat_activity WHERE
                                        wait_event_type = 'Lock' AND %d = ANY (pg_blocking_pids(pid))
                                        OR backend_type = 'startup' AND wait_event ~ '^(RecoveryConflict|BufferPin|BufferCleanup)')
                                """
                                        .formatted(pid))
                && busySinceMs == sinceMs) {
            yielded = true;
            cancel();
        }
    }

    private void cancel() throws IOException {
        if (keepsSnapshot) {
            disconnect();
        } else {
            monitor().execute("SELECT pg_cancel_backend(%d)".formatted(pid));
        }
    }

    /** Ends the connection, which would keep its database from being dropped. */
    void disconnect() {
        Session known = session;
        session = null;
        busySinceMs = 0;
        keepsSnapshot = false;
        if (known != null) {
            known.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            if (busySinceMs != 0) {
                cancel();
            }
        } catch (IOException _) {
            // The statement ends by itself.
        }
        disconnect();
        Session known = monitor;
        if (known != null) {
            known.close();
        }
    }
}
