package io.aplomb.api.platform;

import java.util.List;

/**
 * The statements and the waits for locks of one database server, from its own statistics.
 * Immutable.
 *
 * @param slowest the statements with the longest mean time, in that order
 * @param frequent the statements with the most calls, in that order
 * @param note why there are no statistics of statements, with the remedy; otherwise empty
 */
public record DatabaseWorkload(
        String node,
        List<StatementStatistics> slowest,
        List<StatementStatistics> frequent,
        List<LockWait> waits,
        String note) {
    /** The most statements in each of the two lists. */
    public static final int MAX_STATEMENTS = 10;

    /** The most waits that are listed. */
    public static final int MAX_WAITS = 50;

    private static final int MAX_STATEMENT_CHARS = 1_000;

    /** Copies the lists. */
    public DatabaseWorkload {
        slowest = List.copyOf(slowest);
        frequent = List.copyOf(frequent);
        waits = List.copyOf(waits);
    }

    /** All runs of a statement, whatever its constants, since the server's statistics began. */
    public record StatementStatistics(
            String database, long calls, double totalMs, String statement) {
        /** Makes the statement safe to show. */
        public StatementStatistics {
            statement = shown(statement);
        }
    }

    /**
     * A session of a client.
     *
     * @param id the number by which the server knows it
     * @param statement its current statement, or with PostgreSQL its last one; may be empty
     */
    public record ClientSession(long id, String user, boolean idle, String statement) {
        /** Makes the statement safe to show. */
        public ClientSession {
            statement = shown(statement);
        }
    }

    /**
     * A session that waits for a lock.
     *
     * @param waitMs the time for which its statement has run
     * @param blockers the sessions that hold the lock, or are ahead in its queue; none if the
     *     server does not report them
     */
    public record LockWait(
            String database, long waitMs, ClientSession session, List<ClientSession> blockers) {
        /** Copies the list. */
        public LockWait {
            blockers = List.copyOf(blockers);
        }
    }

    /**
     * Returns a statement as one line that ends before its first string constant, which may be a
     * password.
     */
    private static String shown(String statement) {
        String line =
                statement
                        .replaceFirst("(?s)('|\\$\\w*\\$).*", "...")
                        .replaceAll("[\\p{Cc}\\p{Cf}\\s]+", " ")
                        .strip();
        return line.length() > MAX_STATEMENT_CHARS
                ? line.substring(0, MAX_STATEMENT_CHARS) + "..."
                : line;
    }
}
