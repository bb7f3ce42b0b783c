package io.aplomb.host.backup;

import io.aplomb.api.admin.Counters;
import io.aplomb.host.account.SystemAccount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The backup operations of one database server on this machine. Thread-safe. A long operation
 * returns soon after an interrupt. The message of an {@link IOException} is shown to the user.
 *
 * <p>A <em>work directory</em> is a private temporary directory that belongs to the server's {@link
 * #account}. The caller must use that account for every file that the server controls.
 */
public interface BackupEngine {
    /**
     * A program that writes a consistent copy of the running server to its standard output.
     *
     * @param fileName a name that says which format the output has
     * @param environment additional variables, which may hold a password
     * @param release ends what was held for the copy
     */
    record Dump(
            String fileName,
            List<String> command,
            Map<String, String> environment,
            Runnable release)
            implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    /**
     * The files of the primary's log from some position to its end. The last is still growing.
     *
     * @param origin the name of the log within which the names of the files are unique
     * @param position the end, in the engine's notation
     * @param untilMs a time such that the files have every transaction that was committed by then
     * @param continues whether the files reach back to the position that was asked for
     */
    record LogFiles(
            List<Path> files, String origin, String position, long untilMs, boolean continues) {}

    /**
     * The log to apply to a copy.
     *
     * @param files in the order in which they were archived; empty to apply none
     * @param position the {@link LogFiles#position} of the last of them
     * @param targetMs the time at which to stop; empty to go on to the position
     */
    record Replay(List<Path> files, String position, OptionalLong targetMs) {}

    /**
     * The answers of a server that was started on a copy.
     *
     * @param lastWriteMs the time in Aplomb's heartbeat row, which is written once a second
     */
    record Recovered(long databases, long lastWriteMs) {}

    /** The transfer of one table from a recovered copy to the running primary. */
    interface TableRestore {
        /**
         * Creates the table or replaces its rows, completely or not at all. It may change the copy.
         */
        void run(Path work, Path data) throws IOException, InterruptedException;
    }

    /** A running SQL server, whose counters can be read. */
    interface Counted {
        /** Returns the counters of some databases, or of all if the list is empty. */
        Counters counters(List<String> databases) throws IOException;
    }

    /** A read-only SQL server without a network, on a recovered copy. Closing it kills it. */
    interface Copy extends Counted, AutoCloseable {
        /**
         * Lets some owners of databases log in, and returns the socket as their client names it.
         *
         * @param passwords by user, in place of those that the copy has
         */
        Path admit(Map<String, String> passwords) throws IOException;

        @Override
        void close();
    }

    /** The operations of an engine with SQL. Its counters are those of the local primary. */
    interface Sql extends Counted {
        /**
         * Starts a server on a recovered copy.
         *
         * @param work the work directory of the recovery. Every account must be able to pass
         *     through it, and no other may be able to read the files in it
         */
        Copy serve(Path work, Path data) throws IOException, InterruptedException;

        /** Advances the primary's counters that are behind these, and returns their number. */
        int advance(Counters issued) throws IOException;
    }

    /**
     * The operations of Valkey on the local primary. Each returns once a replica has the result.
     */
    interface Keys {
        /** Deletes the application's keys. */
        void clear() throws IOException;

        /** Replaces the application's keys by those of a recovered copy. */
        void replace(Path work, Path data) throws IOException, InterruptedException;
    }

    /** Returns the operations that need SQL, or fails. */
    default Sql sql() throws IOException {
        throw new IOException("Valkey has no SQL; to read a backup, restore it with --into");
    }

    /** Returns the operations that need Valkey, or fails. */
    default Keys keys() throws IOException {
        throw new IOException("this set does not run Valkey");
    }

    /** Returns the account under which the server runs. */
    SystemAccount account();

    /** Returns the data directory of the set's server, which need not exist. */
    Path dataDirectory();

    /** Returns an estimate of the size of a {@link #dump}, or 0 if there is none. */
    default long estimateBytes() {
        return 0;
    }

    /** Returns the space, in bytes, that {@link #dump} needs in its work directory. */
    default long dumpSpaceBytes() throws IOException {
        return 0;
    }

    /**
     * Waits until a copy of this server would have the writes up to now, and reach a {@link
     * LogFiles#position}, so that the log which is archived from there on continues the copy. Only
     * a replica can be behind.
     */
    default void awaitLog(String position) throws IOException, InterruptedException {}

    /** Returns the end of this server's log, in the notation of {@link LogFiles#position}. */
    default String position(String reader) throws IOException, InterruptedException {
        return log(reader, "").position();
    }

    /** Prepares a copy of the primary, or of a {@linkplain DatabaseCatalog#replica replica}. */
    Dump dump(Path work) throws IOException, InterruptedException;

    /**
     * Returns whether a {@link #dump} is to be compressed before it is stored. That is faster, and
     * a small change then stores more data again.
     */
    default boolean prefersZstd() {
        return false;
    }

    /** Returns whether a {@link #dump} has failed because the server's data is damaged. */
    default boolean showsDamage(IOException failure) {
        return false;
    }

    /**
     * Returns the primary's log after a position.
     *
     * @param reader the identifier under which {@link #retainLog} keeps the log
     * @param position an earlier {@link LogFiles#position}, or empty to begin now
     */
    LogFiles log(String reader, String position) throws IOException, InterruptedException;

    /**
     * Returns the rest of the log after a position, if an upgrade has replaced the server that
     * wrote it, and this machine still has the files.
     */
    default Optional<LogFiles> formerLog(String position) throws IOException {
        return Optional.empty();
    }

    /**
     * Returns those of some earlier {@link LogFiles#position}s before which there is a write that
     * the primary does not have, because a failover has lost it.
     */
    Set<String> lost(Set<String> positions) throws IOException;

    /**
     * Keeps the local server's log from each reader's position, within the set's limit, and
     * releases the log of all other readers.
     */
    void retainLog(Map<String, String> positionsByReader) throws IOException;

    /**
     * Returns the program that fills an empty directory of the account from a dump on its input.
     */
    List<String> unpack(Path data) throws IOException;

    /**
     * Recovers an unpacked copy in a server that has no network, queries that server, and shuts it
     * down. The result can be the primary of a new set.
     */
    Recovered recover(Path work, Path data, Replay replay) throws IOException, InterruptedException;

    /**
     * Prepares the restore of one table, and changes nothing.
     *
     * @param name {@code DATABASE.TABLE}, or {@code DATABASE.SCHEMA.TABLE}
     * @throws IOException if the engine or the live table does not allow it
     */
    default TableRestore table(String name) throws IOException {
        throw new IOException(
                "--table needs PostgreSQL, or MariaDB without Galera; restore with --into");
    }

    /** Fails unless the set's server can run on a recovered copy. */
    default void requireCompatible(Path data) throws IOException {}

    /**
     * Configures a recovered copy so that a server can be started on it by hand, beside the set's
     * own.
     *
     * @return advice on how to start it; empty if there is none
     */
    default String makeStandalone(Path data) throws IOException, InterruptedException {
        return "";
    }

    /** Stops a server that runs in the data directory outside the cluster's control. */
    void stop() throws IOException, InterruptedException;
}
