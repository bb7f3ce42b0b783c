package io.aplomb.databases.server;

import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.databases.failover.Health;
import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.failover.Step;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.Settings;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The local server of one replica set, as an engine drives it.
 *
 * <p>One thread calls the methods, one at a time, except that {@link #probe} and {@link #kill} are
 * called by others at any moment. Every method is idempotent, works whatever state the server is
 * in, and keeps nothing in memory that a restarted daemon would need. A long one must return soon
 * after an interrupt. The message of an {@link IOException} is shown to the administrator.
 *
 * <p>Unless {@link #promote} starts it, a server must start read-only and attached to no primary.
 * Data of another {@linkplain Environment#identity identity} is never started.
 */
public interface DatabaseServer extends AutoCloseable {
    /** Describes the installation and its data, for a setup or an adoption. Changes nothing. */
    Inspection inspect() throws IOException, InterruptedException;

    /**
     * Prepares the first primary: creates its data if there is none, and then the users, grants,
     * configuration and the application's database. A server that is running is disturbed as little
     * as possible, and is no longer started by the service manager.
     *
     * @return the identifier of the data
     */
    String initialize() throws IOException, InterruptedException;

    /**
     * Creates a database and its owner on the primary, unless they exist. An existing user keeps
     * its password. Any thread may call it.
     */
    void createDatabase(OwnedDatabase database) throws IOException;

    /**
     * Performs a stage of a change of password on the primary. Any thread may call it.
     *
     * @return false if the user does not exist
     */
    boolean changePassword(PasswordChange change) throws IOException;

    /**
     * Returns the addresses of the clients that would be refused as soon as the owner has a new
     * password. An engine that accepts two passwords has none. Any thread may call it.
     */
    default List<String> clients(OwnedDatabase database) throws IOException {
        return List.of();
    }

    /** Returns the names of the server's SQL databases. Thread-safe. */
    default List<String> databases() throws IOException {
        return List.of();
    }

    /**
     * Makes the primary accept the replication password that the secret has now. It waits for no
     * replica, because none may be able to log in.
     */
    default void acceptReplicas() throws IOException {}

    /**
     * Like {@link #acceptReplicas}, but the change reaches the replicas' copies of the account. Any
     * thread may call it.
     */
    default void publishReplicationPassword() throws IOException {}

    /**
     * Has the running server present the node's {@linkplain Environment#certificate certificate} to
     * new connections, unless it has the administrator's. Any thread may call it.
     */
    void reloadCertificate() throws IOException, InterruptedException;

    /**
     * Returns the certificate that the other members must require of the running server, followed
     * by its issuers, as PEM. It is empty if the engine's login authenticates the server. Any
     * thread may call it.
     */
    default Optional<String> presentedCertificate() throws IOException {
        return Optional.empty();
    }

    /**
     * Has a running Galera server use the {@linkplain GaleraGroup#credentials group's key} for new
     * connections. It still trusts the earlier certificates. Any thread may call it.
     */
    default void reloadGroupKey() throws IOException, InterruptedException {}

    /**
     * Returns the state of the server within a few seconds. It is called several times a second,
     * and has the problems that must be fresh, such as those that prevent a promotion.
     */
    Observation observe();

    /**
     * Returns the bytes of log that a replica knew of and had not applied at the last {@link
     * #observe}, or -1 if the engine does not measure that. Any thread may call it; it does not
     * block.
     */
    default long lagBytes() {
        return -1;
    }

    /** Reads the counters of the server's load through a new connection. Any thread may call it. */
    Activity activity() throws IOException;

    /** Reads the statistics of statements, and the waits for locks. Any thread may call it. */
    default DatabaseWorkload workload() throws IOException {
        throw new IOException(
                "this engine has no statistics of statements, and no locks; in its shell, run: INFO commandstats");
    }

    /**
     * Logs in to the primary over TCP, as an application does. It writes nothing, because a commit
     * that waits would keep its connection. Any thread may call it.
     *
     * @return why such a session cannot commit; empty if no reason is known
     * @throws IOException if the login fails
     */
    Optional<String> checkAccess(OwnedDatabase database) throws IOException;

    /**
     * Checks the server through a new connection. On a primary, it also writes the heartbeat row to
     * disk, and waits for its acknowledgement. It is called once a second.
     *
     * @param hangLimit the time after which the result is {@link Health#UNRESPONSIVE}
     * @param replicaLimit the time after which the result is {@link Health#UNACKNOWLEDGED}
     */
    Health probe(Duration hangLimit, Duration replicaLimit) throws InterruptedException;

    /**
     * Returns the milliseconds for which the last {@link #probe} has waited for a replica or for a
     * client's lock, which says nothing about this server. Only the probe's thread may call it.
     */
    long probeWaitMs();

    /**
     * Detaches the replica so that it acknowledges nothing more, also after a restart. A stopped
     * server is started first.
     *
     * @return the end of the log that it has received, applied or not
     * @throws IOException if it must not be elected, as with missing data or errant transactions
     */
    Position freeze() throws IOException, InterruptedException;

    /**
     * Makes the server the primary: starts it if necessary, applies all that it has received, sets
     * the quorum, and only then allows writes. It must not wait for an acknowledgement.
     *
     * @param floor the position that its log must include
     */
    void promote(long epoch, Quorum quorum, Position floor)
            throws IOException, InterruptedException;

    /** Sets the primary's quorum. After the return, no other replica's acknowledgement counts. */
    void setQuorum(Quorum quorum) throws IOException, InterruptedException;

    /**
     * Waits until a replica of the quorum has everything that the primary wrote before the call,
     * and has joined its epoch.
     *
     * @return false if that has not happened within the limit
     */
    boolean awaitReplication(Duration limit) throws IOException, InterruptedException;

    /** Returns the server's data for one verification, without connecting. Thread-safe. */
    Contents contents();

    /** Returns the means to import a dump, or fails if the engine has no SQL. Thread-safe. */
    default ImportTarget importTarget() throws IOException {
        throw new IOException("this engine imports no dumps");
    }

    /** Returns the means to examine the primary before a switchover. Thread-safe. */
    HandOverCheck handOverCheck();

    /** Does the work that would otherwise prolong {@link #handOver}. Any thread may call it. */
    default void prepareHandOver() throws IOException, InterruptedException {}

    /**
     * Closes each client session of the primary as soon as it is outside a transaction. Then ends
     * all writes, and waits until the target, if there is one, has received the whole log.
     *
     * @return a position that a replica includes exactly if it has the whole log
     * @throws IOException if it fails; the server is then the primary as before, or is stopped
     */
    Position handOver(Phase.SwitchingOver switchover) throws IOException, InterruptedException;

    /**
     * Makes the server a replica that receives the primary's log: as it is if possible, else by a
     * rewind, else by a new clone. It waits for the primary's promotion. Diverged writes are saved,
     * and old data is removed only after the new copy works. A writable server is killed first.
     */
    void follow(Step.Follow upstream) throws IOException, InterruptedException;

    /**
     * Fails if a clone of this replica, which is up to date, can be expected to fail. It changes
     * nothing, and is thread-safe.
     */
    void checkClone() throws IOException, InterruptedException;

    /** Serves another node's {@link Environment#requestCopy}. Thread-safe. */
    default void sendCopy(Socket socket) throws IOException, InterruptedException {
        throw new IOException("this engine sends no copy of its files");
    }

    /**
     * Lets new members and the {@linkplain Settings#remoteServers servers of the other site}
     * connect, and has the server read its {@linkplain Settings#parameters parameters}.
     */
    default void reconfigure() throws IOException, InterruptedException {}

    /** Returns the periodic checks. It is called once. */
    List<ServerCheck> checks();

    /**
     * Returns whether the data directory, or what every server has in it, is known not to exist.
     * Thread-safe.
     */
    boolean lacksData();

    /**
     * Returns the values of the parameters that should be equal on all members, by name.
     * Thread-safe.
     */
    Map<String, String> comparableParameters() throws IOException;

    /**
     * Returns a sentence for each finding that needs no alert, such as code that keeps sessions
     * from moving, a collation that has changed, or a large table without a key. Thread-safe.
     */
    default List<String> advice() throws IOException {
        return List.of();
    }

    /**
     * Returns the number of schema changes since the server's start that may have given its
     * replicas other rows, because each runs the statement itself.
     */
    default long unsafeSchemaChanges() throws IOException {
        return 0;
    }

    /**
     * Returns whether this replica knows that its data is wrong, and that the primary's is right.
     */
    default boolean needsClone() {
        return false;
    }

    /** Releases what the server keeps for members that have been removed. */
    default void forgetServers() throws IOException {}

    /** Fails unless the server accepts some parameters. It changes nothing, and is thread-safe. */
    default void checkParameters(Map<String, String> values)
            throws IOException, InterruptedException {}

    /** Returns whether a parameter takes effect only with a restart. Thread-safe. */
    default boolean needsRestart() throws IOException {
        return false;
    }

    /** Returns the major version, if the set records it for this engine. It does not block. */
    default Optional<String> majorVersion() {
        return Optional.empty();
    }

    /** Returns the means to upgrade the server, or fails if its engine needs none. Thread-safe. */
    default Upgrader upgrader() throws IOException {
        throw new IOException("this engine is upgraded by a restart");
    }

    /**
     * Copies the data of the stopped server, for a second server that affects nothing else.
     *
     * @return the directory of the copy
     */
    Path copyData() throws IOException, InterruptedException;

    /** Removes the result of {@link #copyData}. Any thread may call it. */
    void removeCopy() throws IOException, InterruptedException;

    /** Shuts the server down in order, without reporting success for a commit that is waiting. */
    void stop() throws IOException, InterruptedException;

    /** Sends SIGKILL to all processes of the server, and waits briefly for their exit. */
    void kill() throws IOException, InterruptedException;

    /** Closes the connections, and leaves the server running. */
    @Override
    void close();
}
