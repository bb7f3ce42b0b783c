package io.aplomb.cluster.node;

import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseTiming;
import io.aplomb.cluster.path.ExclusionPlanner;
import io.aplomb.cluster.path.Exclusions;
import io.aplomb.cluster.path.Nodes;
import io.aplomb.cluster.path.PathCodec;
import io.aplomb.cluster.path.PathFault;
import io.aplomb.cluster.path.PathProber;
import io.aplomb.cluster.path.PortChecks;
import io.aplomb.cluster.path.Requirements;
import io.aplomb.cluster.store.StoreStatus;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that runs a node's {@link ExclusionPlanner}, and carries out its plans. It does
 * nothing until a capability states {@link Requirements}. Thread-safe.
 */
final class PathSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PathSupervisor.class);

    private static final ValueType<Exclusions> TYPE =
            ValueType.of("paths", PathCodec::encode, PathCodec::exclusions);
    private static final String NAME = "exclusions";

    private static final long INTERVAL_MS = 500;
    private static final long BUSY_INTERVAL_MS = 100;
    private static final long MTU_INTERVAL_MS = 2_000;

    /** The size of a jumbo frame. Only a loopback interface has a larger MTU. */
    private static final int MAX_MTU_BYTES = 9_000;

    private static final int UDP4_HEADER_BYTES = 28;
    private static final int UDP6_HEADER_BYTES = 48;

    private final ClusterNode node;
    private final LeaseWatchdog watchdog;
    private final StoreSupervisor store;
    private final Consumer<Input> inputs;
    private final ExclusionPlanner planner;
    private final Loop loop = new Loop("paths", this::round, this::pauseMs).onPlatformThread();
    private final AtomicBoolean committing = new AtomicBoolean();
    private volatile RequirementsSource source = (_, _) -> Optional.empty();
    private volatile Map<String, PathFault> excluded = Map.of();

    /** The latest state since this node has caught up. A replayed state must exclude nobody. */
    private volatile @Nullable ClusterState current;

    // The following fields belong to the loop.
    private @Nullable ClusterState evaluated;
    private Set<String> evaluatedExclusions = Set.of();
    private Optional<Requirements> requirements = Optional.empty();
    private Set<String> resigned = Set.of();
    private @Nullable PortProbe port;
    private int maxBytes;
    private long measuredMs;

    PathSupervisor(
            ClusterNode node,
            LeaseWatchdog watchdog,
            StoreSupervisor store,
            Consumer<Input> inputs) {
        this.node = node;
        this.watchdog = watchdog;
        this.store = store;
        this.inputs = inputs;
        this.planner = new ExclusionPlanner(node.self());
    }

    /** Starts the thread. Call it at most once. */
    void start(RequirementsSource requirementsOf) {
        source = requirementsOf;
        watchdog.onPaths(loop::wake);
        node.subscribeState(this::stateChanged);
        loop.start();
    }

    private void stateChanged(ClusterState state) {
        ClusterState before = current;
        current = state;
        String key = TYPE.key(NAME);
        if (before == null
                || before.term() != state.term()
                || !Objects.equals(
                        before.resourceStates().get(key), state.resourceStates().get(key))) {
            loop.wake();
        }
    }

    Map<String, PathFault> excluded() {
        return excluded;
    }

    private long pauseMs() {
        return !resigned.isEmpty() || (port != null && port.isFailing())
                ? BUSY_INTERVAL_MS
                : INTERVAL_MS;
    }

    private void round() throws IOException {
        ClusterState caughtUp = current;
        ClusterState state = caughtUp == null ? node.state() : caughtUp;
        Requirements needs = requirements(state, excluded.keySet()).orElse(null);
        Member self = state.membership().find(node.self()).orElse(null);
        if (needs == null || self == null) {
            return;
        }
        // The probes are too infrequent for the timeout of the fast profile.
        int timeoutMs =
                Math.max(
                        LeaseTiming.DEFAULT.silenceMs(),
                        watchdog.configuration().timing().silenceMs());
        Nodes nodes = nodes(state);
        ExclusionPlanner.Plan plan =
                planner.plan(
                        new ExclusionPlanner.Facts(
                                nodes,
                                names -> requirements(state, names).orElse(needs),
                                watchdog.paths(),
                                checkPort(state, needs, timeoutMs),
                                store.hasFailed(),
                                caughtUp == null
                                        ? Exclusions.NONE
                                        : TYPE.read(state, NAME).orElse(Exclusions.NONE),
                                caughtUp != null && leads(state),
                                SystemClock.nowMs(),
                                System.currentTimeMillis()));
        watchdog.probePaths(
                new PathProber.Settings(
                        timeoutMs, maxBytes(self), PathCodec.encode(plan.report())));
        replaceLeaders(plan.resigned());
        exclude(plan.excluded(), nodes);
        if (plan.commit().isPresent()) {
            commit(state, plan.commit().get(), nodes);
        }
    }

    private Optional<Requirements> requirements(ClusterState state, Set<String> exclusions) {
        if (state != evaluated || !exclusions.equals(evaluatedExclusions)) {
            requirements = source.in(state, exclusions);
            evaluated = state;
            evaluatedExclusions = exclusions;
        }
        return requirements;
    }

    private boolean leads(ClusterState state) {
        if (!state.leader().equals(node.self())) {
            return false;
        }
        StoreStatus status = store.status();
        return status.role() == StoreStatus.Role.LEADER && status.term() == state.term();
    }

    private static Nodes nodes(ClusterState state) {
        return new Nodes(
                names(state, _ -> true),
                names(state, Member::votes),
                names(state, member -> !member.runsResources()),
                names(state, member -> state.isUp(member.name())));
    }

    private static Set<String> names(ClusterState state, Predicate<Member> condition) {
        return state.membership().members().stream()
                .filter(condition)
                .map(Member::name)
                .collect(Collectors.toSet());
    }

    private PortChecks.Result checkPort(ClusterState state, Requirements wanted, int timeoutMs) {
        Requirements.Port target = wanted.port().orElse(null);
        Member server =
                target == null ? null : state.membership().find(target.server()).orElse(null);
        if (target == null || server == null || !target.clients().contains(node.self())) {
            port = null;
            return PortChecks.Result.NONE;
        }
        InetSocketAddress address =
                new InetSocketAddress(server.addresses().getFirst(), target.number());
        if (port == null || !port.address().equals(address)) {
            port = new PortProbe(server.name(), address);
        }
        return port.poll(timeoutMs);
    }

    /**
     * Returns the largest UDP payload that fits the MTU of this node's first network. While the
     * address is missing, that is the last known size, or 0.
     */
    private int maxBytes(Member self) throws IOException {
        if (maxBytes == 0 || SystemClock.nowMs() - measuredMs >= MTU_INTERVAL_MS) {
            measuredMs = SystemClock.nowMs();
            InetAddress address = InetAddress.getByName(self.addresses().getFirst());
            NetworkInterface device = NetworkInterface.getByInetAddress(address);
            if (device == null) {
                return maxBytes;
            }
            int mtuBytes = Math.min(device.getMTU(), MAX_MTU_BYTES);
            maxBytes =
                    mtuBytes
                            - (address instanceof Inet4Address
                                    ? UDP4_HEADER_BYTES
                                    : UDP6_HEADER_BYTES);
        }
        return maxBytes;
    }

    private void replaceLeaders(Set<String> names) {
        for (String name : names) {
            if (resigned.contains(name)) {
                continue;
            }
            LOG.warn("{} resigns as the leader because of its network paths", name);
            if (name.equals(node.self())) {
                store.store().resign(Duration.ofMillis(ExclusionPlanner.RESIGNATION_MS));
            } else {
                store.onPeerDead(name);
            }
        }
        resigned = names;
    }

    /** A witness keeps its session, because it has no resources to stop. */
    private void exclude(Map<String, PathFault> faults, Nodes nodes) {
        Map<String, String> causes = new HashMap<>();
        faults.forEach((name, fault) -> causes.put(name, cause(fault)));
        causes.keySet().removeAll(nodes.witnesses());
        if (!faults.equals(excluded)) {
            faults.forEach((name, fault) -> {
                if (!excluded.containsKey(name)) {
                    LOG.warn("{}: {}", name, cause(fault));
                }
            });
            excluded.keySet().stream()
                    .filter(name -> !faults.containsKey(name))
                    .forEach(name -> LOG.info("{} may serve again", name));
            excluded = faults;
            inputs.accept(new Input.Excluded(causes));
        }
        String own = causes.get(node.self());
        if (own != null && watchdog.status().own().phase() == LeasePhase.ACTIVE) {
            watchdog.surrender(own);
        }
    }

    private static String cause(PathFault fault) {
        return "it was taken out of service because " + fault.text();
    }

    /** Submits a list without waiting. If that fails, a later round decides again. */
    private void commit(ClusterState base, Exclusions next, Nodes nodes) throws IOException {
        Map<String, PathFault> before = TYPE.read(base, NAME).orElse(Exclusions.NONE).nodes();
        // For the other nodes, the end and the start of a session raise the alerts.
        List<ResourceNotice> alerts = new ArrayList<>();
        for (String witness : nodes.witnesses()) {
            PathFault fault = next.nodes().get(witness);
            if (fault != null && !before.containsKey(witness)) {
                alerts.add(new ResourceNotice(witness, witness, "witness-excluded", cause(fault)));
            } else if (fault == null && before.containsKey(witness)) {
                alerts.add(
                        new ResourceNotice(
                                witness, witness, "witness-returned", "it is in service again"));
            }
        }
        Command command =
                new Command.SetResourceState(
                        TYPE.key(NAME),
                        TYPE.successor(base, NAME, Optional.of(next), false),
                        alerts);
        if (committing.compareAndSet(false, true)) {
            var _ = node.submit(command).whenComplete((_, _) -> committing.set(false));
        }
    }

    @Override
    public void close() {
        loop.stop();
    }
}
