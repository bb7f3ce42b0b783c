package io.aplomb.platform.operations;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.api.platform.ServiceOverview.FaultKind;
import io.aplomb.api.platform.ServiceOverview.MeasuredFault;
import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.databases.node.SetStore;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.alarm.Alarm;
import io.aplomb.platform.alarm.AlarmPolicy;
import io.aplomb.platform.alarm.Alarms;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.node.StatusService;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.LockHolder;
import io.aplomb.platform.plan.Rollback;
import io.aplomb.platform.plan.RunValue;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service that gives each snapshot its {@link ServiceOverview}, and the node its {@link
 * PlatformRequirements}. On the leader, it also runs the {@link AlarmPolicy} and requests the
 * heartbeat URL. Thread-safe.
 */
public final class AlarmService implements DaemonService {
    private static final Logger LOG = LoggerFactory.getLogger(AlarmService.class);
    private static final ValueType<Alarms> TYPE =
            ValueType.<Alarms>of(
                            "alarms", alarms -> alarms.inFirstFormat().encode(), Alarms::decode)
                    .withFormat(ClusterVersion.PROBLEM_KINDS, Alarms::encode)
                    .withEvents(AlarmService::events);
    private static final String NAME = "platform";

    /** Longer than the primary's own limit for the check, and shorter than a round. */
    private static final Duration DATABASE_TIMEOUT = Duration.ofSeconds(4);

    /** A node that leads so soon after it has started or joined was needed for the majority. */
    private static final long JUST_JOINED_MS = 15_000;

    /**
     * A node that leads again within this time, as during a rotation of the keys, keeps its
     * measurements.
     */
    private static final long MAX_GAP_MS = 20_000;

    /** The first round follows the return of the majority within this time. */
    private static final long QUORUM_POLL_MS = 1_000;

    private final Loop loop =
            new Loop("alarms", this::round, this::pauseMs)
                    .retryingAfter(Duration.ofMillis(AlarmPolicy.ROUND_MS))
                    .expectingOutages();
    private final HeartbeatSender heartbeat = new HeartbeatSender();
    private volatile @Nullable DaemonContext context;
    private volatile @Nullable Described described;
    private volatile long joinedMs;
    private volatile long anyJoinedMs;

    // The following fields belong to the loop.
    private AlarmPolicy policy = new AlarmPolicy();
    private long roundStartMs;
    private boolean lacksQuorum;
    private int databaseTurn;
    private Optional<LockHolder> lastRun = Optional.empty();

    /** The overview of one state. An idle cluster keeps its state for many snapshots. */
    private record Described(ClusterState state, ServiceOverview service) {}

    private static void events(Alarms before, Alarms after, ValueEvents events) {
        for (Alarm alarm : after.changedSince(before)) {
            events.alert(alarm.subject(), "", alarm.label(), alarm.isOpen() ? alarm.text() : "");
        }
    }

    /** Returns the alarms that a state has. */
    public static Alarms read(ClusterState state) {
        return TYPE.read(state, NAME).orElse(Alarms.NONE);
    }

    /**
     * Returns false until every member has been upgraded. Until then, the cluster reports crashes.
     */
    static boolean hasAllAlarms(ClusterState state) {
        return state.clusterVersion().number() >= ClusterVersion.PROBLEM_KINDS;
    }

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        operations.on(MachineClient.ALARMS, _ -> alarms(daemon));
    }

    private static Alarm[] alarms(DaemonContext daemon) throws IOException {
        Optional<ClusterNode> node = daemon.node().get();
        if (node.isEmpty()) {
            throw CallFailedException.unavailable("the cluster is not running on this machine");
        }
        return read(node.get().state()).alarms().toArray(Alarm[]::new);
    }

    @Override
    public ClusterOverview addClusterStatus(ClusterOverview overview, ClusterNode node) {
        ClusterState state = node.state();
        if (!PlatformService.isApplied(state)) {
            return overview;
        }
        Described known = described;
        if (known == null || !known.state().equals(state)) {
            String maintained = MaintenanceService.machine(state).orElse("");
            known =
                    new Described(
                            state,
                            StatusService.service(state, maintained)
                                    .withFaults(read(state).faults()));
            described = known;
        }
        // An excluded node learns of that without a change of its state.
        Map<String, String> excluded = new HashMap<>();
        node.excluded().forEach((name, fault) -> excluded.put(name, fault.text()));
        return overview.withService(known.service().withExcluded(excluded));
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        context = daemon;
        node.supervisePaths(new PlatformRequirements(node));
        AtomicReference<Map<String, Long>> online = new AtomicReference<>(Map.of());
        var _ =
                node.subscribeState(state -> {
                    Map<String, Long> now = sessionNumbers(state);
                    Map<String, Long> before = online.getAndSet(now);
                    Long own = now.get(node.self());
                    if (own == null || !own.equals(before.get(node.self()))) {
                        joinedMs = SystemClock.nowMs();
                    }
                    if (!before.entrySet().containsAll(now.entrySet())) {
                        anyJoinedMs = SystemClock.nowMs();
                    }
                    if (leads(node, state)) {
                        loop.start();
                        loop.resume();
                    }
                });
    }

    /**
     * Returns the session number of each online node. After a power failure of all machines, only
     * that shows a node's return.
     */
    private static Map<String, Long> sessionNumbers(ClusterState state) {
        return state.sessions().entrySet().stream()
                .filter(session -> state.isUp(session.getKey()))
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, session -> session.getValue().number()));
    }

    private static boolean leads(ClusterNode node, ClusterState state) {
        return node.self().equals(state.leader()) && PlatformService.isApplied(state);
    }

    private Optional<ClusterNode> leader() {
        return Objects.requireNonNull(context)
                .node()
                .get()
                .filter(node -> leads(node, node.state()));
    }

    private long pauseMs() {
        if (leader().isEmpty()) {
            return Loop.UNTIL_WOKEN;
        }
        return Math.max(
                lacksQuorum ? QUORUM_POLL_MS : 1,
                roundStartMs + AlarmPolicy.ROUND_MS - SystemClock.nowMs());
    }

    private void round() throws IOException, InterruptedException {
        ClusterNode node = leader().orElse(null);
        // A commit can wake the loop early, and the policy counts rounds.
        if (node == null
                || (roundStartMs != 0
                        && SystemClock.nowMs() - roundStartMs < AlarmPolicy.ROUND_MS)) {
            return;
        }
        lacksQuorum = !node.view().hasQuorum();
        if (lacksQuorum || SystemClock.nowMs() - roundStartMs > MAX_GAP_MS) {
            policy = new AlarmPolicy();
        }
        if (lacksQuorum) {
            return;
        }
        roundStartMs = SystemClock.nowMs();
        DaemonContext daemon = Objects.requireNonNull(context);
        PlatformSnapshot snapshot = daemon.snapshots().takeConfirmed();
        ClusterOverview cluster = snapshot.cluster();
        if (cluster == null || cluster.service() == null || !cluster.quorum()) {
            policy = new AlarmPolicy();
            return;
        }

        if (roundStartMs - joinedMs < JUST_JOINED_MS) {
            policy.joined(AlarmPolicy.Join.LEADER);
        } else if (roundStartMs - anyJoinedMs < JUST_JOINED_MS) {
            policy.joined(AlarmPolicy.Join.OTHER_NODE);
        }
        // A command that has died no longer renews its lock.
        Optional<LockHolder> run = PlatformService.read(node.state(), RunValue.LOCK);
        if (run.isPresent() && !run.equals(lastRun)) {
            policy.commandRuns(run.get().command(), changes(node.state()));
        }
        lastRun = run;
        Alarms known = read(node.state());
        AlarmPolicy.Decision decision =
                policy.next(
                        known, snapshot, checkDatabase(node, snapshot, cluster.service(), known));
        if (decision.serves()) {
            heartbeat.sendIfDue(
                    node.state().cib(),
                    SecretSource.of(node::state, daemon.state()),
                    SystemClock.nowMs());
        }
        Alarms next =
                hasAllAlarms(node.state()) ? decision.alarms() : decision.alarms().inFirstFormat();
        if (!next.equals(known) && leads(node, node.state())) {
            commit(node, known, next);
        }
    }

    /** Returns the test of whether the change of a resource has begun and is unfinished. */
    private static Predicate<String> changes(ClusterState state) throws IOException {
        Rollback rollback = PlatformService.read(state, RunValue.ROLLBACK);
        Journal journal = PlatformService.journal(state);
        return id -> rollback.concerns(id) || journal.pendingInstances().contains(id);
    }

    /** Checks the applications' databases in turn, and stays with one that fails. */
    private Optional<MeasuredFault> checkDatabase(
            ClusterNode node, PlatformSnapshot snapshot, ServiceOverview service, Alarms known)
            throws InterruptedException {
        DaemonContext daemon = Objects.requireNonNull(context);
        DatabaseStatus set = Health.database(snapshot).orElse(null);
        List<String> names =
                service.applications().stream()
                        .filter(ServedApplication::released)
                        .map(ServedApplication::database)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList();
        if (set == null
                || set.isPassive()
                || set.phase() == DatabasePhase.INITIALIZING
                || names.isEmpty()) {
            return Optional.empty();
        }
        if (!set.hasPrimary()) {
            return Optional.of(
                    new MeasuredFault(FaultKind.CONNECTIONS, set.name(), "it has no primary"));
        }
        if (snapshot.machines().stream()
                .anyMatch(
                        machine -> machine.name().equals(set.primary()) && !machine.reachable())) {
            return probe(node, set).or(known::databaseFault);
        }
        String name = names.get(Math.floorMod(databaseTurn, names.size()));
        Callable<Optional<MeasuredFault>> check =
                () ->
                        new MemberClient(daemon.pooled())
                                .checkAccess(set.primary(), set.name(), name);
        // A server outlives its daemon, so a daemon that does not answer changes nothing.
        Optional<MeasuredFault> fault =
                ParallelCalls.invokeAll(List.of(check), DATABASE_TIMEOUT)
                        .getFirst()
                        .orElseGet(known::databaseFault);
        if (fault.isEmpty()) {
            databaseTurn++;
        }
        return fault;
    }

    private static Optional<MeasuredFault> probe(ClusterNode node, DatabaseStatus set)
            throws InterruptedException {
        ClusterState state = node.state();
        Optional<String> host =
                state.membership().find(set.primary()).map(member -> member.addresses().getFirst());
        if (host.isEmpty() || !SetStore.names(state).contains(set.name())) {
            return Optional.empty();
        }
        Settings settings = new SetStore(node, set.name()).set().settings();
        return new PrimaryProbe(set.name(), settings.engine(), host.get(), settings.port()).check();
    }

    /** The creation of a value has no events, so an empty one comes first. */
    private static void commit(ClusterNode node, Alarms known, Alarms next)
            throws IOException, InterruptedException {
        ReplicatedValue<Alarms> value = new ReplicatedValue<>(node, TYPE, NAME);
        value.update(stored -> stored.or(() -> Optional.of(Alarms.NONE)));
        if (value.update(stored -> stored.equals(Optional.of(known)) ? Optional.of(next) : stored)
                .changed()) {
            for (Alarm alarm : next.changedSince(known)) {
                LOG.warn("alarm {}: {}", alarm.isOpen() ? "raised" : "ended", alarm.text());
            }
        }
    }

    @Override
    public void stopping() {
        loop.stop();
    }

    @Override
    public void close() {
        loop.stop();
    }
}
