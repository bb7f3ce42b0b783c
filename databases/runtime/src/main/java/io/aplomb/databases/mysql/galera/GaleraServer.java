package io.aplomb.databases.mysql.galera;

import io.aplomb.api.platform.ServerProblem.Kind;
import io.aplomb.api.platform.ServerProblems;
import io.aplomb.databases.failover.Health;
import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.failover.Step;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.RequiredVariable;
import io.aplomb.databases.mysql.DataDirectory.Marker;
import io.aplomb.databases.mysql.GaleraState;
import io.aplomb.databases.mysql.Heartbeat;
import io.aplomb.databases.mysql.Installation;
import io.aplomb.databases.mysql.Instance;
import io.aplomb.databases.mysql.MysqlServer;
import io.aplomb.databases.mysql.OwnerPrivileges;
import io.aplomb.databases.mysql.ParameterOptions;
import io.aplomb.databases.mysql.Primary;
import io.aplomb.databases.mysql.Probe;
import io.aplomb.databases.mysql.Rebuild;
import io.aplomb.databases.mysql.ScheduledEvents;
import io.aplomb.databases.mysql.Session;
import io.aplomb.databases.mysql.SystemTables;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.DiskSpace;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.ServerCheck;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A MariaDB server in a Galera cluster. The set's primary is the one server that is not read-only.
 * Galera replicates and certifies the writes, so there are no voters to configure. At a standby
 * site, it is an ordinary {@link MysqlServer}.
 */
public final class GaleraServer extends MysqlServer {
    /** Owners that an earlier release has created, or that were adopted, may have too many. */
    private static final Duration PRIVILEGES_INTERVAL = Duration.ofMinutes(10);

    /** Lets a session read the server's own state without waiting for the cluster. */
    static final String NO_SYNC_WAIT = "SET wsrep_sync_wait = 0";

    /** Time after which the absence of the arbitrator is reported, which covers its restart. */
    private static final Duration ARBITRATOR_LIMIT = Duration.ofSeconds(15);

    private final Environment environment;
    private final Instance instance;
    private final GaleraProcess process;
    private final Primary primary;
    private final GaleraProbe probe;
    private final Heartbeat barrier;
    private final GaleraStandby standby;
    private final GaleraJoiner joiner;
    private final TransferAccount transferAccount;

    private long arbitratorSeenNs = System.nanoTime();

    private GaleraServer(Instance instance) {
        super(instance);
        this.environment = instance.environment();
        this.instance = instance;
        this.process = new GaleraProcess(instance);
        this.primary = new Primary(instance);
        this.probe = new GaleraProbe(instance);
        this.barrier = new Heartbeat(instance, Heartbeat.BARRIER_ROW);
        this.standby = new GaleraStandby(instance, process);
        this.joiner = new GaleraJoiner(instance, process);
        this.transferAccount = new TransferAccount(instance.installation().account().name());
    }

    /**
     * Locates the local server of a set.
     *
     * @throws IOException if it is not installed
     */
    public static DatabaseServer open(Environment environment)
            throws IOException, InterruptedException {
        return new GaleraServer(new Instance(environment, Installation.find(environment)));
    }

    /** Returns whether a position has the UUID of the set's current cluster. */
    static boolean isOf(Environment environment, Position position) {
        return position.text()
                .startsWith(
                        environment.set().component().domain().clusterUuid(environment.identity())
                                + ":");
    }

    private boolean isStandby() {
        return environment.set().phase() instanceof Phase.Standby;
    }

    @Override
    public String initialize() throws IOException, InterruptedException {
        createData(instance);
        stop();
        process.end();
        process.bootstrap(process.recover());
        Session session = awaitPrimaryComponent();
        Heartbeat.createTable(session);
        transferAccount.create(session);
        createApplication(instance, session);
        new SystemTables(instance).recordVersion();
        return GaleraState.of(session).uuid();
    }

    /** The servers of the group do not log in to the primary. */
    @Override
    public void acceptReplicas() {}

    @Override
    public void reloadCertificate() throws IOException, InterruptedException {
        reloadCertificate(process.isInGroup() ? process.directory() : instance.data().path());
    }

    @Override
    public void reloadGroupKey() throws IOException, InterruptedException {
        process.writeCredentials();
        try (Session session = instance.connect(Session.TIMEOUT)) {
            session.execute("SET GLOBAL wsrep_provider_options = 'socket.ssl_reload=1'");
        }
    }

    private Session awaitPrimaryComponent() throws IOException, InterruptedException {
        Session session = instance.await(instance::session);
        Poll poll = new Poll(Session.TIMEOUT);
        while (!GaleraState.of(session).isSynced()) {
            poll.pauseOrFail("the server has not formed a primary component");
        }
        return session;
    }

    @Override
    public Observation observe() {
        if (isStandby()) {
            return super.observe();
        }
        try {
            if (!process.isRunning()) {
                instance.disconnect();
                return new Observation.Stopped();
            }
            return process.isCurrent()
                    ? observe(instance.session())
                    : new Observation.Replica(
                            Position.START, false, -1, ServerProblems.of(Kind.OUTSIDE_CLUSTER));
        } catch (IOException failed) {
            return unavailable(failed);
        }
    }

    private Observation observe(Session session) throws IOException {
        session.execute(NO_SYNC_WAIT);
        GaleraState state = GaleraState.of(session);
        if (!state.isSynced()) {
            return new Observation.Replica(
                    state.position(0), false, -1, ServerProblems.of(Kind.OUTSIDE_COMPONENT));
        }
        Position position = state.position(Heartbeat.lastWriteMs(session));
        ServerProblems problems =
                DiskSpace.problems(instance.data().path()).with(probe.admission().problems());
        if (!Primary.isWritable(session)) {
            arbitratorSeenNs = System.nanoTime();
            return new Observation.Replica(
                    position,
                    true,
                    Math.max(0, System.currentTimeMillis() - position.lastWriteMs()),
                    problems);
        }
        Set<String> view = view(state);
        return new Observation.Primary(
                position, Quorum.NONE, view, problems.with(arbitratorProblems(view)));
    }

    /**
     * Returns the nodes whose servers are in the component. An arbitrator has no client address.
     */
    private Set<String> view(GaleraState state) {
        Set<String> view = new HashSet<>();
        for (Member each : environment.set().members()) {
            if (state.addresses().contains(GaleraProcess.clientAddress(environment, each.node()))) {
                view.add(each.node());
            }
        }
        if (state.addresses().contains("")) {
            environment.settings().arbitrator().ifPresent(view::add);
        }
        return view;
    }

    private ServerProblems arbitratorProblems(Set<String> view) {
        Optional<String> missing =
                environment.settings().arbitrator().filter(node -> !view.contains(node));
        arbitratorSeenNs = missing.isEmpty() ? System.nanoTime() : arbitratorSeenNs;
        return missing.filter(
                        _ -> System.nanoTime() - arbitratorSeenNs > ARBITRATOR_LIMIT.toNanos())
                .map(node -> ServerProblems.of(Kind.ARBITRATOR_ABSENT, node))
                .orElse(ServerProblems.NONE);
    }

    @Override
    public List<ServerCheck> checks() {
        List<ServerCheck> all = new ArrayList<>(super.checks());
        all.add(ServerCheck.upkeep(this::restoreVariables));
        all.add(
                new ServerCheck(
                        ServerCheck.Mode.CLEANUP,
                        PRIVILEGES_INTERVAL,
                        ServerCheck.Role.PRIMARY,
                        _ -> {
                            new OwnerPrivileges(instance).revokeUnused();
                            return ServerProblems.NONE;
                        }));
        return all;
    }

    /** Each server restores its own, because Galera does not replicate the rows of that dump. */
    @Override
    protected void restoreAccounts() throws IOException {
        if (isStandby() || !process.isCurrent()) {
            super.restoreAccounts();
            return;
        }
        Session session = instance.session();
        session.execute("SET wsrep_on = 0");
        try {
            if (GaleraState.of(session).isSynced()) {
                transferAccount.restore(session);
                // Only the servers of another site log in.
                if (!environment.settings().remoteServers().isEmpty()) {
                    restoreReplicationAccount();
                }
            }
        } finally {
            session.execute("SET wsrep_on = 1");
        }
    }

    private void restoreVariables() throws IOException {
        if (!isStandby() && process.isCurrent()) {
            new ParameterOptions(instance).restore(RequiredVariable.Need.ALWAYS);
        }
    }

    @Override
    public boolean needsClone() {
        return isStandby() && super.needsClone();
    }

    @Override
    public List<String> advice() throws IOException {
        List<String> all = new ArrayList<>(super.advice());
        all.addAll(new OwnerPrivileges(instance).warnings());
        return all;
    }

    @Override
    public Health probe(Duration hangLimit, Duration replicaLimit) throws InterruptedException {
        return isStandby()
                ? super.probe(hangLimit, replicaLimit)
                : probe.run(hangLimit, replicaLimit);
    }

    /** Its probe waits for no commit. */
    @Override
    public long probeWaitMs() {
        return 0;
    }

    /**
     * Stops the server, and returns its recovered position; {@link Position#START} for foreign data
     * or none.
     */
    @Override
    public Position freeze() throws IOException, InterruptedException {
        process.end();
        return standby.position().orElse(Position.START);
    }

    /**
     * Bootstraps if the epoch begins a generation. No other server joins before this one serves.
     */
    @Override
    public void promote(long epoch, Quorum quorum, Position floor)
            throws IOException, InterruptedException {
        boolean beginsDomain = environment.set().component().domain().pending();
        if (environment.set().component().generation() == epoch
                && !(process.isRunning() && process.isCurrent())) {
            if (beginsDomain) {
                standby.endReplication(primary, floor);
            }
            Position position = freeze();
            if (!isOf(environment, position)) {
                throw new IOException(
                        instance.data().path() + " does not hold the data of this set");
            }
            if (!position.includes(floor)) {
                throw new IOException(
                        "the data ends at %s, but was elected at %s"
                                .formatted(position.text(), floor.text()));
            }
            process.bootstrap(Optional.of(position));
            awaitPrimaryComponent();
        }
        instance.data().remove(Marker.IDENTITY);
        beginEpoch(epoch);
        if (beginsDomain) {
            // A state transfer carries gtid_slave_pos, but not the log's state in earlier domains.
            instance.dialect().acceptLog(instance.session());
            createReplicationAccount(instance.session());
        }
        primary.allowWrites(instance.session());
        arbitratorSeenNs = System.nanoTime();
    }

    /**
     * Commits a write. It follows all writes of the former writer in Galera's order, so they are
     * then on this server's disk. It waits while Galera excludes a member that has failed.
     */
    private void beginEpoch(long epoch) throws IOException, InterruptedException {
        Poll poll = new Poll(Instance.LONG_LIMIT);
        while (true) {
            if (!process.isCurrent() || !GaleraState.of(instance.session()).isSynced()) {
                throw new IOException("the server is not in the primary component");
            }
            try {
                instance.session().execute("SET wsrep_sync_wait = 2");
                Heartbeat.beginEpoch(instance.session(), epoch);
                return;
            } catch (IOException failed) {
                if (!isTransient(failed) || !poll.pause()) {
                    throw failed;
                }
            }
        }
    }

    /**
     * Returns whether the failure may pass by itself. A lock wait timeout and a deadlock also stand
     * for a long queue and for a change of view.
     */
    private static boolean isTransient(IOException failure) {
        return Session.isTimeout(failure)
                || Set.of(1205, 1213).contains(Session.errorNumber(failure));
    }

    @Override
    public void setQuorum(Quorum quorum) {
        throw new UnsupportedOperationException("Galera has no voters");
    }

    /** Commits a write, which Galera orders after everything that any server has seen before. */
    @Override
    public boolean awaitReplication(Duration limit) throws InterruptedException {
        if (!barrier.await(limit) && barrier.isPending()) {
            return false;
        }
        barrier.begin();
        return barrier.await(limit);
    }

    /**
     * Ends the writes for a switchover, and returns the last position. Every server of the
     * component has received the writes that have been committed. The other site needs the end of
     * the binary log.
     */
    @Override
    public Position handOver(Phase.SwitchingOver switchover)
            throws IOException, InterruptedException {
        try {
            Session session = instance.session();
            session.execute("SET GLOBAL event_scheduler = OFF");
            primary.drain(session, switchover);
            ScheduledEvents.record(session);
            primary.endWrites(session);
            return switchover.target().isEmpty()
                    ? instance.dialect().applied(session)
                    : GaleraState.of(session).position(0);
        } catch (IOException failed) {
            primary.allowWrites(instance.session());
            throw failed;
        }
    }

    @Override
    public void follow(Step.Follow upstream) throws IOException, InterruptedException {
        if (environment.set().find(upstream.primary()).isEmpty()) {
            standby.leaveCluster(upstream.request());
            super.follow(upstream);
            return;
        }
        if (upstream.request() == Member.Request.CLONE
                && process.isRunning()
                && process.isCurrent()) {
            stop();
        }
        joiner.join(upstream.request());
        new SystemTables(instance).upgrade();
    }

    @Override
    public void checkClone() throws IOException, InterruptedException {
        if (isStandby()) {
            super.checkClone();
            return;
        }
        new Rebuild(instance).check("mariadb-backup", "socat");
        try (Session session = instance.connect(Session.TIMEOUT)) {
            session.execute(NO_SYNC_WAIT);
            GaleraState state = GaleraState.of(session);
            if (!state.isInPrimaryComponent()
                    || !view(state).contains(environment.set().primary())) {
                throw new IOException("it is not connected to the primary");
            }
        }
    }

    @Override
    public void sendCopy(Socket socket) throws IOException {
        throw new IOException("this engine sends no copy of its files");
    }

    /**
     * Stops the server, in order if it is a member of the group. A server that leaves in order
     * takes its vote with it, so the others keep their quorum.
     */
    @Override
    public void stop() throws IOException, InterruptedException {
        if (instance.isMember()) {
            super.stop();
        } else if (process.isRunning()
                && environment.processes().isRunning()
                && !Probe.hasStarted(instance)) {
            process.end(); // it ignores SIGTERM during a state transfer
        }
        instance.shutDown();
    }

    @Override
    public void kill() throws IOException, InterruptedException {
        if (!process.tryKill()) {
            throw new IOException("the server has not exited yet after SIGKILL");
        }
    }

    @Override
    public void close() {
        super.close();
        probe.close();
        barrier.close();
        primary.close();
        instance.disconnect();
    }
}
