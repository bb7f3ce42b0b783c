package io.aplomb.databases.server;

import io.aplomb.databases.model.Verification.Finding;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The data of one running server, as a verification reads it. Cursors, ranges, marks and the
 * identifiers of rows mean the same on all servers of a set, and only the engine interprets them.
 *
 * <p>One thread calls the methods, except {@link #supervise} and {@link #close}. After a failure,
 * the next call connects again. The design is in {@code docs/internals/databases.md}.
 */
public interface Contents extends AutoCloseable {
    /** The identifier of the row that stands for the definition of its table. */
    String DEFINITION = "";

    /** The digest of a row or a table that does not exist. */
    String ABSENT = "";

    /**
     * A table, or one of Valkey's databases.
     *
     * @param name see {@link TableNames}
     * @param definition the digest of the row {@link #DEFINITION}
     * @param sizeBytes an estimate
     * @param exclusion why its rows are not compared, or empty
     * @param weakness why neither replication nor a clone keeps its rows equal, or empty
     */
    record Table(
            String name, String definition, long sizeBytes, String exclusion, String weakness) {
        /** Describes a table that is replicated and cloned like any other. */
        public Table(String name, String definition, long sizeBytes, String exclusion) {
            this(name, definition, sizeBytes, exclusion, "");
        }
    }

    /**
     * A part of a table that is read at once.
     *
     * @param next the cursor of the following chunk; empty after the last one
     * @param enumerated whether the range lists its rows, so that it lacks those that only another
     *     server has
     */
    record Chunk(String table, String range, String next, boolean enumerated) {}

    /**
     * The contents of a chunk.
     *
     * @param digests by the identifier of the row
     * @param grouped whether each identifier stands for several rows, because the table has no key
     */
    record Rows(Map<String, String> digests, long sizeBytes, boolean grouped) {}

    /**
     * The result of a server's own checks.
     *
     * @param sizeBytes the amount that was read without a limit on the rate
     */
    record Checked(List<Finding> findings, long sizeBytes) {
        /** The result of an engine that has no such check. */
        public static final Checked NOTHING = new Checked(List.of(), 0);
    }

    /** The failure of a read, because the server has found its own files corrupt. */
    final class DamagedException extends IOException {
        private static final long serialVersionUID = 1;

        private final String node;

        /** Creates the failure of a node's server, with its message. */
        public DamagedException(String node, String message) {
            super(message);
            this.node = node;
        }

        /** Returns the node whose files are corrupt. */
        public String node() {
            return node;
        }
    }

    /** Creates on the primary what the other methods need on every server. */
    default void prepare() throws IOException, InterruptedException {}

    /** Returns the tables of the applications. */
    List<Table> tables() throws IOException, InterruptedException;

    /**
     * Returns the chunk at a cursor.
     *
     * @param cursor empty for the first chunk
     * @param rows the approximate number of rows
     */
    Chunk chunk(String table, String cursor, int rows) throws IOException, InterruptedException;

    /** Reads a chunk, and returns one digest for all of its rows. */
    Rows summary(Chunk chunk) throws IOException, InterruptedException;

    /** Reads a chunk, and returns a digest for each row. */
    Rows rows(Chunk chunk) throws IOException, InterruptedException;

    /** Returns the digest of one row. It need not equal that of {@link #rows}. */
    String row(String table, String row) throws IOException, InterruptedException;

    /** Returns a position in the primary's log that follows every write that a read has seen. */
    String mark() throws IOException, InterruptedException;

    /** Returns whether reads on this replica see all writes before a {@link #mark}. */
    boolean hasReached(String mark) throws IOException, InterruptedException;

    /** Returns the time of the server's machine, in milliseconds since 1970. */
    default long clockMs() throws IOException, InterruptedException {
        return System.currentTimeMillis();
    }

    /**
     * Begins to lock or to watch a row on the primary, and returns its digest like {@link #row}.
     *
     * @param replicaClockMs the replica's {@link #clockMs}, by which it hides expired keys
     */
    String hold(String table, String row, long replicaClockMs)
            throws IOException, InterruptedException;

    /**
     * Ends a {@link #hold}, and returns whether the log has no write to the row since then.
     *
     * @throws IOException if that is unknown, because the lock was given up
     */
    boolean release() throws IOException, InterruptedException;

    /**
     * Keeps a primary from removing the present versions of a table's rows, which would interrupt a
     * replica's {@link #checkTable}. That lasts until it is called with an empty name, or until
     * another session waits because of it. A repeated call has no further effect.
     */
    default void keepVersions(String table) throws IOException, InterruptedException {}

    /** Runs the server's own check of a table's indexes. */
    default Checked checkTable(String table) throws IOException, InterruptedException {
        return Checked.NOTHING;
    }

    /** Runs the server's own check of its files, at a limited rate. */
    default Checked checkFiles(long bytesPerSecond) throws IOException, InterruptedException {
        return Checked.NOTHING;
    }

    /**
     * Ends a read or a hold for which another session is waiting. Another thread calls it several
     * times a second.
     */
    default void supervise() throws IOException {}

    /** Closes the connections, and so releases all locks. */
    @Override
    void close();
}
