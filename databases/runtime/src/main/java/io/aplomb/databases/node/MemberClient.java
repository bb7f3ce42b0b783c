package io.aplomb.databases.node;

import io.aplomb.api.platform.DatabaseStatus.DatabaseLoad;
import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.ServiceOverview.MeasuredFault;
import io.aplomb.base.Bytes;
import io.aplomb.databases.model.OtherVersion;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.ReplicaSetCodec;
import io.aplomb.databases.server.Activity;
import io.aplomb.databases.server.HandOverCheck;
import io.aplomb.databases.server.Inspection;
import io.aplomb.databases.server.PasswordChange;
import io.aplomb.databases.server.Upgrader;
import io.aplomb.databases.verify.ContentRequest;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A client of the {@link Databases} of any machine. Thread-safe; its calls block.
 *
 * @param pooled carries the many short requests of a verification
 */
public record MemberClient(Transport transport, Transport pooled) {
    /** The request that a machine passes on to the primary at the other site. */
    public static final Operation<ContentRequest, ContentRequest.Reply> READ_AT_OTHER_SITE =
            new Operation<>(
                    "databases.read-at-other-site",
                    ContentRequest.class,
                    ContentRequest.Reply.class);

    /** The request for the state of the other site's primary of a set. */
    public static final Operation<String, ServerStatus> STATUS_AT_OTHER_SITE =
            new Operation<>("databases.status-at-other-site", String.class, ServerStatus.class);

    /** The request for the certificate of a server at the other site. */
    public static final Operation<Server, Certificate> CERTIFICATE_AT_OTHER_SITE =
            new Operation<>("databases.certificate-at-other-site", Server.class, Certificate.class);

    /** The request that opens a stream with a copy of the files of a set's server. */
    public static final Operation<String, Empty> SEND_COPY =
            Operation.of("databases.send-copy", String.class);

    static final Operation<ContentRequest, ContentRequest.Reply> READ =
            new Operation<>("databases.read", ContentRequest.class, ContentRequest.Reply.class);
    static final Operation<String, ServerStatus> STATUS =
            new Operation<>("databases.status", String.class, ServerStatus.class);
    static final Operation<String, Certificate> CERTIFICATE =
            new Operation<>("databases.certificate", String.class, Certificate.class);
    static final Operation<String, Load> LOAD =
            new Operation<>("databases.load", String.class, Load.class);
    static final Operation<String, Activity> ACTIVITY =
            new Operation<>("databases.activity", String.class, Activity.class);
    static final Operation<String, Long> SIZE =
            new Operation<>("databases.size", String.class, Long.class);
    static final Operation<String, DatabaseWorkload> WORKLOAD =
            new Operation<>("databases.workload", String.class, DatabaseWorkload.class);
    static final Operation<AccessRequest, Access> CHECK_ACCESS =
            new Operation<>("databases.check-access", AccessRequest.class, Access.class);
    static final Operation<Bytes, Inspection> INSPECT =
            new Operation<>("databases.inspect", Bytes.class, Inspection.class);
    static final Operation<Prepare, String> POLL_PREPARE =
            new Operation<>("databases.poll-prepare", Prepare.class, String.class);
    static final Operation<String, Transactions> TRANSACTIONS =
            new Operation<>("databases.transactions", String.class, Transactions.class);
    static final Operation<String, Losses> LOSSES =
            new Operation<>("databases.hand-over-losses", String.class, Losses.class);
    static final Operation<String, String[]> VOLATILE_TABLES =
            new Operation<>("databases.volatile-tables", String.class, String[].class);
    static final Operation<String, Empty> CHECK_CLONE =
            Operation.of("databases.check-clone", String.class);
    static final Operation<Create, Empty> CREATE = Operation.of("databases.create", Create.class);
    static final Operation<Password, Boolean> PASSWORD =
            new Operation<>("databases.password", Password.class, Boolean.class);
    static final Operation<Create, String[]> CLIENTS =
            new Operation<>("databases.clients", Create.class, String[].class);
    static final Operation<String, String[]> DATABASES =
            new Operation<>("databases.databases", String.class, String[].class);
    static final Operation<Create, Boolean> ADMITS =
            new Operation<>("databases.admits", Create.class, Boolean.class);
    static final Operation<Login, Boolean> HAS_LOGIN =
            new Operation<>("databases.has-login", Login.class, Boolean.class);
    static final Operation<String, Empty> PUBLISH_LOGIN =
            Operation.of("databases.publish-login", String.class);
    static final Operation<String, Empty> RENEW_CERTIFICATE =
            Operation.of("databases.renew-certificate", String.class);
    static final Operation<GroupKey, Boolean> LOAD_GROUP_KEY =
            new Operation<>("databases.load-group-key", GroupKey.class, Boolean.class);
    static final Operation<Copy, String> COPY =
            new Operation<>("databases.copy", Copy.class, String.class);
    static final Operation<String, Empty> REMOVE_COPY =
            Operation.of("databases.remove-copy", String.class);

    static final Operation<Parameters, Empty> CHECK_PARAMETERS =
            Operation.of("databases.check-parameters", Parameters.class);
    static final Operation<Parameters, Boolean> HAS_PARAMETERS =
            new Operation<>("databases.has-parameters", Parameters.class, Boolean.class);
    static final Operation<String, Boolean> NEEDS_RESTART =
            new Operation<>("databases.needs-restart", String.class, Boolean.class);

    static final Operation<String, Parameters> COMPARABLE_PARAMETERS =
            new Operation<>("databases.comparable-parameters", String.class, Parameters.class);
    static final Operation<String, Warnings> SESSION_WARNINGS =
            new Operation<>("databases.session-warnings", String.class, Warnings.class);
    static final Operation<Upgrade, Upgrader.Findings> INSPECT_UPGRADE =
            new Operation<>("databases.inspect-upgrade", Upgrade.class, Upgrader.Findings.class);
    static final Operation<UpgradeTask, UpgradeTask.State> POLL_UPGRADE =
            new Operation<>("databases.poll-upgrade", UpgradeTask.class, UpgradeTask.State.class);
    static final Operation<String, Boolean> CAN_ROLL_BACK =
            new Operation<>("databases.can-roll-back", String.class, Boolean.class);

    /** The time for which the preparation of a switchover may make no progress. */
    private static final Duration PREPARE_LIMIT = Duration.ofSeconds(100);

    /** A node's server of a set. */
    public record Server(String node, String set) {}

    /** What {@link #certificate} returns. */
    public record Certificate(Optional<String> pem) {}

    record Prepare(String set, boolean first) {}

    record Upgrade(String set, OtherVersion target) {}

    record Parameters(String set, Map<String, String> values) {}

    record Warnings(List<String> sentences) {}

    record AccessRequest(String set, String database) {}

    record Access(Optional<MeasuredFault> fault) {}

    record Load(Optional<DatabaseLoad> load) {}

    record Transactions(List<HandOverCheck.Transaction> open) {}

    record Losses(List<String> sentences) {}

    record Create(String set, OwnedDatabase database) {}

    record Password(String set, PasswordChange change) {}

    record Login(String set, long version) {}

    record GroupKey(String set, String digest) {}

    record Copy(String set, String id) {}

    /** Creates a client that has one transport for all requests. */
    public MemberClient(Transport transport) {
        this(transport, transport);
    }

    /** Sends a request of a verification to a node's server. */
    public ContentRequest.Reply read(String node, ContentRequest request) throws IOException {
        return pooled.call(node, READ, request);
    }

    /** Like {@link #read}, for the primary that a node of a standby set follows. */
    ContentRequest.Reply readAtOtherSite(String node, ContentRequest request) throws IOException {
        return pooled.call(node, READ_AT_OTHER_SITE, request);
    }

    /** Like {@link #status}, for the primary that a node of a standby set follows. */
    ServerStatus statusAtOtherSite(String node, String set) throws IOException {
        return transport.call(node, STATUS_AT_OTHER_SITE, set);
    }

    /**
     * Returns the certificate that a node's server presents, as PEM. It is empty if there is none
     * to verify, or if a daemon's release does not know the request.
     */
    public Optional<String> certificate(String node, String set) throws IOException {
        return certificate(node, CERTIFICATE, set);
    }

    /** Like {@link #certificate}, for a server at the other site, through a node of this one. */
    Optional<String> certificateAtOtherSite(String through, String node, String set)
            throws IOException {
        return certificate(through, CERTIFICATE_AT_OTHER_SITE, new Server(node, set));
    }

    private <Q> Optional<String> certificate(
            String node, Operation<Q, Certificate> operation, Q request) throws IOException {
        try {
            return transport.call(node, operation, request).pem();
        } catch (IOException failed) {
            // The failures of release 1.0.0-rc3 have no code.
            if (String.valueOf(failed.getMessage()).contains("unknown request '")) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    /** Returns the live state of a node's server. */
    public ServerStatus status(String node, String set) throws IOException {
        return transport.call(node, STATUS, set);
    }

    /**
     * Returns the load of a node's server, or empty if it is unknown. It does not wait for the
     * server.
     */
    public Optional<DatabaseLoad> load(String node, String set) {
        try {
            return transport.call(node, LOAD, set).load();
        } catch (IOException notStarted) {
            return Optional.empty();
        }
    }

    /**
     * Returns what keeps the owner of a database from logging in to the primary or from committing.
     * It takes up to three seconds.
     *
     * @throws IOException if the primary's daemon does not answer
     */
    public Optional<MeasuredFault> checkAccess(String primary, String set, String database)
            throws IOException {
        return transport.call(primary, CHECK_ACCESS, new AccessRequest(set, database)).fault();
    }

    /** Returns the statements and the waits for locks of a node's server. */
    public DatabaseWorkload workload(String node, String set) throws IOException {
        return transport.call(node, WORKLOAD, set);
    }

    /** Reads the counters of a node's server. */
    public Activity activity(String node, String set) throws IOException {
        return transport.call(node, ACTIVITY, set);
    }

    /** Measures the data directory of a node's server. */
    public long sizeBytes(String node, String set) throws IOException {
        return transport.call(node, SIZE, set);
    }

    /** Examines a node's installation for a set that need not exist yet. */
    public Inspection inspect(String node, ReplicaSet set) throws IOException {
        return transport.call(node, INSPECT, Bytes.of(ReplicaSetCodec.encode(set).toByteArray()));
    }

    /** Returns the {@link HandOverCheck#transactions} of a primary. */
    public List<HandOverCheck.Transaction> transactions(String node, String set)
            throws IOException {
        return transport.call(node, TRANSACTIONS, set).open();
    }

    /** Returns the {@link HandOverCheck#losses} of a primary. */
    public List<String> handOverLosses(String node, String set) throws IOException {
        return transport.call(node, LOSSES, set).sentences();
    }

    /** Returns the {@link HandOverCheck#volatileTables} of a primary. */
    public List<String> volatileTables(String node, String set) throws IOException {
        return List.of(transport.call(node, VOLATILE_TABLES, set));
    }

    /** Has the primary do the work that would otherwise prolong a switchover. */
    public void prepareHandOver(String node, String set, Consumer<String> progress)
            throws IOException, InterruptedException {
        String text = transport.call(node, POLL_PREPARE, new Prepare(set, true));
        Poll poll = new Poll(PREPARE_LIMIT, 0);
        String shown = "";
        while (!text.isEmpty()) {
            if (!text.equals(shown)) {
                shown = text;
                progress.accept(node + ": " + text);
            }
            poll.progress(text);
            poll.pauseOrFail("the checkpoint on %s makes no progress".formatted(node));
            text = transport.call(node, POLL_PREPARE, new Prepare(set, false));
        }
    }

    /**
     * Has a member of a standby set copy its data. Its replication pauses meanwhile.
     *
     * @param id identifies the copy, so that the request can be repeated
     * @return the directory of the copy, or an empty text while it is being made
     */
    public String copyData(String node, String set, String id) throws IOException {
        return transport.call(node, COPY, new Copy(set, id));
    }

    /** Fails if a clone of a replica that is up to date can be expected to fail. */
    public void checkClone(String node, String set) throws IOException {
        transport.run(node, CHECK_CLONE, set);
    }

    /** Removes the copy that {@link #copyData} has made, if there is one. */
    public void removeCopy(String node, String set) throws IOException {
        transport.run(node, REMOVE_COPY, set);
    }

    /** Has the primary create a database and its owner, unless they exist. */
    public void createDatabase(String node, String set, OwnedDatabase database) throws IOException {
        transport.run(node, CREATE, new Create(set, database));
    }

    /** Returns whether a user can log in to a database on a node's server. */
    public boolean admits(String node, String set, OwnedDatabase database) throws IOException {
        return transport.call(node, ADMITS, new Create(set, database));
    }

    /** Has the primary perform a stage, and returns false if the user does not exist. */
    public boolean changePassword(String node, String set, PasswordChange change)
            throws IOException {
        return transport.call(node, PASSWORD, new Password(set, change));
    }

    /** Returns the addresses of the clients that a new password of an owner would lock out. */
    public List<String> clients(String node, String set, OwnedDatabase database)
            throws IOException {
        return List.of(transport.call(node, CLIENTS, new Create(set, database)));
    }

    /** Returns the names of the databases in a node's server. */
    public String[] databases(String node, String set) throws IOException {
        return transport.call(node, DATABASES, set);
    }

    /** Returns whether a node's server has a {@link SetStore#loginVersion}. */
    public boolean hasLogin(String node, String set, long version) throws IOException {
        return transport.call(node, HAS_LOGIN, new Login(set, version));
    }

    /** Has the primary change the replication account in the replicas' data too. */
    public void publishReplicationPassword(String node, String set) throws IOException {
        transport.run(node, PUBLISH_LOGIN, set);
    }

    /** Gives a node's running server a new key and certificate for TLS. */
    public void renewCertificate(String node, String set) throws IOException {
        transport.run(node, RENEW_CERTIFICATE, set);
    }

    /**
     * Has a node's Galera server or arbitrator read the group's key, and returns whether it now
     * uses the one with a digest.
     */
    public boolean loadGroupKey(String node, String set, String digest) throws IOException {
        return transport.call(node, LOAD_GROUP_KEY, new GroupKey(set, digest));
    }

    /** Examines a node's server for an upgrade. */
    public Upgrader.Findings inspectUpgrade(String node, String set, OtherVersion target)
            throws IOException {
        return transport.call(node, INSPECT_UPGRADE, new Upgrade(set, target));
    }

    /** Has a node begin a task unless it has, and returns its state. Fails if the task has. */
    public UpgradeTask.State pollUpgrade(String node, UpgradeTask task) throws IOException {
        return transport.call(node, POLL_UPGRADE, task);
    }

    /** Returns whether a node has the data and the programs of the set's former version. */
    public boolean canRollBack(String node, String set) throws IOException {
        return transport.call(node, CAN_ROLL_BACK, set);
    }

    /** Fails unless a node's server knows some parameters, and accepts their values. */
    public void checkParameters(String node, String set, Map<String, String> values)
            throws IOException {
        transport.run(node, CHECK_PARAMETERS, new Parameters(set, values));
    }

    /** Returns whether a node's running server has reloaded exactly these parameters. */
    public boolean hasParameters(String node, String set, Map<String, String> values)
            throws IOException {
        return transport.call(node, HAS_PARAMETERS, new Parameters(set, values));
    }

    /** Returns the parameters of a node's server that should be equal on all members. */
    public Map<String, String> comparableParameters(String node, String set) throws IOException {
        return transport.call(node, COMPARABLE_PARAMETERS, set).values();
    }

    /** Returns a sentence for each database on a node whose code keeps sessions from moving. */
    public List<String> advice(String node, String set) throws IOException {
        return transport.call(node, SESSION_WARNINGS, set).sentences();
    }

    /** Returns whether a node's server has a parameter that takes effect only with a restart. */
    public boolean needsRestart(String node, String set) throws IOException {
        return transport.call(node, NEEDS_RESTART, set);
    }
}
