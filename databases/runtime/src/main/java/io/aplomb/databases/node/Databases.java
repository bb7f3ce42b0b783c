package io.aplomb.databases.node;

import com.google.protobuf.ByteString;
import io.aplomb.api.platform.WritePermission;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.LostNodes;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.ReplicaSetCodec;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.Inspection;
import io.aplomb.databases.server.ServerProcesses;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operations;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members of replica sets on this machine. Thread-safe.
 *
 * <p>A member runs while its cluster resource is started. A file in the run directory records that,
 * with the node's session, so that the next daemon resumes the member.
 */
public final class Databases implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Databases.class);

    private final Path state;
    private final Map<String, LocalMember> members = new ConcurrentHashMap<>();
    private final AtomicLong resumedSession = new AtomicLong();
    private volatile @Nullable ClusterNode node;

    /** Whether the node's state has caught up. Until then it may show an earlier session. */
    private volatile boolean caughtUp;

    private volatile @Nullable MachineStreams streams;
    private volatile @Nullable Arbitrators arbitrators;
    private volatile @Nullable VerificationSchedule verifications;
    private volatile Function<String, WritePermission> permissions = _ -> WritePermission.UNKNOWN;
    private volatile MemberClient peers =
            new MemberClient((_, _) -> {
                throw CallFailedException.unavailable("the cluster is not running on this node");
            });

    /** Creates the object for a state directory, without touching it. */
    public Databases(Path state) {
        this.state = state;
    }

    /** Returns the resource agent that starts and stops the members. */
    public ResourceAgent agent() {
        return new DatabaseAgent(this);
    }

    /**
     * Follows a node that has just started, in place of any earlier one.
     *
     * @param site gives the site's permission for a set, by its name
     * @param peers reaches the members on the other machines
     * @param streams reaches them for clones
     */
    public void attach(
            ClusterNode started,
            Function<String, WritePermission> site,
            MemberClient peers,
            MachineStreams streams) {
        close();
        this.streams = streams;
        this.peers = peers;
        permissions = site;
        resumedSession.set(0);
        caughtUp = false;
        node = started;
        arbitrators = new Arbitrators(started, AgentPaths.of(started.self(), state));
        started.subscribeState(now -> changed(started, now));
        LostNodes.subscribe(started, new LostClients(started));
        VerificationSchedule schedule = new VerificationSchedule(started, peers);
        verifications = schedule;
        schedule.start();
    }

    private void changed(ClusterNode source, ClusterState now) {
        caughtUp = true;
        members.values().forEach(LocalMember::wake);
        Optional.ofNullable(arbitrators).ifPresent(Arbitrators::wake);
        long session = now.isUp(source.self()) ? now.sessionId(source.self()) : 0;
        if (resumedSession.getAndSet(session) != session) {
            Thread.ofVirtual().start(() -> SetStore.names(now).forEach(this::resume));
        }
    }

    private synchronized void resume(String name) {
        try {
            if (isStartedInThisSession(name)) {
                start(name);
            }
        } catch (IOException failed) {
            LOG.error("{}: {}", name, failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private ClusterNode node() throws IOException {
        ClusterNode known = node;
        if (known == null) {
            throw CallFailedException.unavailable("the cluster is not running on this node");
        }
        return known;
    }

    private AgentPaths paths() throws IOException {
        return AgentPaths.of(node().self(), state);
    }

    private long session() throws IOException {
        return node().state().sessionId(node().self());
    }

    private Path marker(String name) throws IOException {
        return paths().run().resolve("aplomb-database-" + name + ".started");
    }

    private boolean isStartedInThisSession(String name) throws IOException {
        return Files.exists(marker(name))
                && Files.readString(marker(name)).equals(Long.toString(session()));
    }

    /** Returns the sets of a running node, for backups. */
    public DatabaseCatalog catalog(ClusterNode running) {
        return new SetCatalog(running, AgentPaths.of(running.self(), state), members::containsKey);
    }

    private long sizeBytes(String set) throws IOException, InterruptedException {
        BackupEngine files = catalog(node()).open(set, List.of());
        String directory = files.dataDirectory() + "/";
        String line = SystemPrograms.run(files.account().commandPrefix(), "du", "-sB1", directory);
        return Long.parseLong(line.split("\t", 2)[0]);
    }

    /** Returns whether a node has been {@linkplain #attach attached}. */
    boolean isAttached() {
        return node != null;
    }

    /** Returns whether a set has a member on this node. */
    boolean hasMember(String name) throws IOException {
        return new SetStore(node(), name).exists()
                && new SetStore(node(), name).set().find(node().self()).isPresent();
    }

    /**
     * Returns whether the resource is started. A server that has run on through a maintenance, and
     * into a new session, counts as started, and is managed again.
     */
    synchronized boolean monitor(String name) throws IOException, InterruptedException {
        if (!caughtUp) {
            // A new daemon monitors what it has adopted at once. The member is resumed later.
            return Files.exists(marker(name))
                    || new ServerProcesses(name, paths(), () -> {}).hasRecordedProcess();
        }
        boolean started =
                hasMember(name)
                        && (isStartedInThisSession(name)
                                || new ServerProcesses(name, paths(), () -> {})
                                        .hasRecordedProcess());
        if (started) {
            start(name);
        }
        return started;
    }

    /** Returns the processes that the watchdog kills for a set. Their paths name no node. */
    List<StopStep.Target> targets(String name) {
        return new ServerProcesses(name, AgentPaths.of("", state), () -> {}).targets();
    }

    synchronized void start(String name) throws IOException, InterruptedException {
        LocalMember known = members.get(name);
        if (known != null && known.session() == session()) {
            return;
        }
        if (known != null) {
            members.remove(name);
            known.close();
        }
        LocalMember member = new LocalMember(node(), paths(), name, session(), permissions, peers);
        AtomicFile.write(
                marker(name),
                Long.toString(member.session()).getBytes(StandardCharsets.US_ASCII),
                AtomicFile.Mode.PRIVATE,
                AtomicFile.Option.NO_SYNC);
        Optional.ofNullable(streams).ifPresent(member::connect);
        members.put(name, member);
        member.start();
    }

    /** Stops a member's server. Other sets are not delayed meanwhile. */
    void stop(String name, Duration timeout) throws IOException, InterruptedException {
        LocalMember member;
        synchronized (this) {
            boolean started = Files.deleteIfExists(marker(name));
            member = members.get(name);
            if (member == null && started && hasMember(name)) {
                member = new LocalMember(node(), paths(), name, session(), permissions, peers);
            }
        }
        if (member != null) {
            try {
                member.stop(timeout);
            } finally {
                members.remove(name);
            }
        }
    }

    /** Kills this node's server of a set if it accepts writes. It does not need the store. */
    public void killIfWritable(String name) throws IOException, InterruptedException {
        LocalMember member = members.get(name);
        if (member != null) {
            member.killIfWritable();
        }
    }

    /** Adds the handlers of the requests that {@link MemberClient} sends. */
    public void addHandlers(Operations operations) {
        addAccessHandlers(operations);
        operations.on(
                MemberClient.READ, request -> member(request.set()).contents().handle(request));
        operations
                .on(MemberClient.STATUS, set -> member(set).status())
                .on(MemberClient.LOAD, set -> new MemberClient.Load(member(set).load()))
                .on(
                        MemberClient.CHECK_ACCESS,
                        request ->
                                new MemberClient.Access(
                                        member(request.set()).checkAccess(request.database())))
                .on(
                        MemberClient.INSPECT,
                        set -> inspect(ReplicaSetCodec.decode(ByteString.copyFrom(set.toArray()))))
                .on(
                        MemberClient.TRANSACTIONS,
                        set ->
                                new MemberClient.Transactions(
                                        server(set).handOverCheck().transactions()))
                .on(
                        MemberClient.LOSSES,
                        set -> new MemberClient.Losses(server(set).handOverCheck().losses()))
                .on(
                        MemberClient.VOLATILE_TABLES,
                        set -> server(set).handOverCheck().volatileTables().toArray(String[]::new))
                .onVoid(MemberClient.CHECK_CLONE, set -> server(set).checkClone())
                .on(
                        MemberClient.POLL_PREPARE,
                        request -> member(request.set()).pollPreparation(request.first()))
                .onVoid(
                        MemberClient.CREATE,
                        request -> server(request.set()).createDatabase(request.database()))
                .on(
                        MemberClient.HAS_LOGIN,
                        request -> member(request.set()).hasLogin(request.version()))
                .onVoid(
                        MemberClient.PUBLISH_LOGIN,
                        name -> server(name).publishReplicationPassword())
                .onVoid(MemberClient.RENEW_CERTIFICATE, name -> member(name).renewCertificate())
                .on(MemberClient.LOAD_GROUP_KEY, this::loadGroupKey)
                .on(
                        MemberClient.PASSWORD,
                        request -> server(request.set()).changePassword(request.change()))
                .on(
                        MemberClient.CLIENTS,
                        request ->
                                server(request.set())
                                        .clients(request.database())
                                        .toArray(String[]::new))
                .on(MemberClient.DATABASES, set -> server(set).databases().toArray(String[]::new))
                .onVoid(
                        MemberClient.CHECK_PARAMETERS,
                        request -> server(request.set()).checkParameters(request.values()))
                .on(
                        MemberClient.HAS_PARAMETERS,
                        request -> member(request.set()).hasParameters(request.values()))
                .on(MemberClient.NEEDS_RESTART, set -> server(set).needsRestart())
                .on(
                        MemberClient.COMPARABLE_PARAMETERS,
                        set ->
                                new MemberClient.Parameters(
                                        set, server(set).comparableParameters()));
        addUpgradeHandlers(operations);
    }

    private void addUpgradeHandlers(Operations operations) {
        operations
                .on(
                        MemberClient.INSPECT_UPGRADE,
                        request -> server(request.set()).upgrader().inspect(request.target()))
                .on(
                        MemberClient.SESSION_WARNINGS,
                        set -> new MemberClient.Warnings(server(set).advice()))
                .on(MemberClient.POLL_UPGRADE, task -> member(task.set()).poll(task))
                .on(MemberClient.CAN_ROLL_BACK, set -> server(set).upgrader().canRollBack())
                .on(MemberClient.COPY, request -> member(request.set()).copyData(request.id()))
                .onVoid(MemberClient.REMOVE_COPY, set -> server(set).removeCopy());
    }

    /** Serves the stream of {@link MemberClient#SEND_COPY}. */
    public void sendCopy(Call call, Socket socket) throws IOException {
        try {
            server(call.request(MemberClient.SEND_COPY)).sendCopy(socket);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void addAccessHandlers(Operations operations) {
        operations.on(
                MemberClient.CERTIFICATE,
                set -> new MemberClient.Certificate(server(set).presentedCertificate()));
        operations.on(MemberClient.ACTIVITY, set -> server(set).activity());
        operations.on(MemberClient.SIZE, this::sizeBytes);
        operations.on(MemberClient.WORKLOAD, set -> server(set).workload());
        ImportClient.addHandlers(operations, set -> server(set).importTarget());
        operations.on(
                MemberClient.ADMITS, request -> member(request.set()).admits(request.database()));
    }

    private boolean loadGroupKey(MemberClient.GroupKey key)
            throws IOException, InterruptedException {
        Arbitrators running = arbitrators;
        return (running != null && running.isArbitratorOf(key.set()))
                ? running.hasKey(key.set(), key.digest())
                : member(key.set()).loadGroupKey(key.digest());
    }

    private LocalMember member(String name) throws IOException {
        LocalMember member = members.get(name);
        if (member == null) {
            throw CallFailedException.unavailable("the resource " + name + " is not started");
        }
        return member;
    }

    private DatabaseServer server(String name) throws IOException {
        return member(name).server();
    }

    private Inspection inspect(ReplicaSet planned) throws IOException, InterruptedException {
        if (planned.settings().arbitrator().equals(Optional.of(node().self()))) {
            return Arbitrators.inspect();
        }
        Environment environment =
                new NodeEnvironment(node(), paths(), () -> planned, () -> {}, _ -> {});
        try (DatabaseServer server = Engines.open(environment)) {
            return server.inspect();
        }
    }

    /** Ends the arbitrators and the members' threads, and leaves the members' servers running. */
    @Override
    public synchronized void close() {
        Optional.ofNullable(arbitrators).ifPresent(Arbitrators::close);
        Optional.ofNullable(verifications).ifPresent(VerificationSchedule::stop);
        try {
            for (LocalMember member : members.values()) {
                member.close();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        members.clear();
    }
}
