package io.aplomb.platform.operations;

import io.aplomb.base.Bytes;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.MachineTurn;
import io.aplomb.platform.drill.Page;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.run.RequestLoad;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.maintenance.MaintenanceCodec;
import io.aplomb.platform.node.MaintenanceClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service that takes this machine's turn in a maintenance, and observes another's. Thread-safe.
 */
public final class MaintenanceService implements DaemonService {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceService.class);
    private static final ValueType<Maintenance> TYPE =
            ValueType.of("maintenance", MaintenanceCodec::encode, MaintenanceCodec::decode)
                    .withEvents(MaintenanceService::events);
    private static final String NAME = "latest";
    private static final long INTERVAL_MS = 500;

    /** The time for which a machine may be offline in its turn. Large servers boot slowly. */
    private static final long ABSENCE_LIMIT_MS = Duration.ofMinutes(20).toMillis();

    private static final Report.Requests NO_REQUESTS = new Report.Requests(0, 0, 0, 0, 0, "");

    private final Loop loop =
            new Loop("maintenance", this::round, this::pauseMs).expectingOutages();
    private volatile @Nullable DaemonContext context;

    // The following fields belong to the loop.
    private @Nullable MachineTurn turn;
    private volatile @Nullable RequestLoad clients;
    private Report.Requests noticed = NO_REQUESTS;
    private long seenMs;

    /** Returns whether a state has a maintenance in progress. */
    private static boolean isActive(ClusterState state) {
        return TYPE.read(state, NAME).filter(Maintenance::isActive).isPresent();
    }

    /** Returns whether a state has a maintenance that goes on by itself, and so ends in time. */
    static boolean isAdvancing(ClusterState state) {
        return TYPE.read(state, NAME).filter(it -> it.isActive() && !it.isHeld()).isPresent();
    }

    /** Returns the machine whose turn it is, if a maintenance is in progress. */
    public static Optional<String> machine(ClusterState state) {
        return TYPE.read(state, NAME).filter(Maintenance::isActive).map(Maintenance::machine);
    }

    /** Returns the machine that a maintenance has begun to take out of service. */
    public static Optional<String> leaving(ClusterState state) {
        return TYPE.read(state, NAME)
                .filter(it -> it.stage().compareTo(Maintenance.Stage.RETURNING) < 0)
                .map(Maintenance::machine);
    }

    private static void events(Maintenance before, Maintenance after, ValueEvents events) {
        String machines = String.join(", ", after.maintained());
        // The creation of a value has no events, so the first turn reports the start.
        boolean begun =
                after.turn() == 0
                        && before.stage() == Maintenance.Stage.WAITING
                        && after.stage() == Maintenance.Stage.DRAINING;
        boolean resumed = after.turn() > 0 && after.startMs() != before.startMs();
        if (begun || resumed) {
            events.alert("platform", "", "maintenance-started", machines);
        }
        if (before.isActive() && !after.isActive() && after.failure().isEmpty()) {
            events.alert("platform", "", "maintenance-ended", machines);
        }
        if (before.failure().isEmpty() && !after.failure().isEmpty()) {
            events.alert("platform", after.machine(), "maintenance-failed", after.failure());
        }
    }

    private static ReplicatedValue<Maintenance> value(DaemonContext daemon) throws IOException {
        return new ReplicatedValue<>(
                daemon.node()
                        .get()
                        .orElseThrow(() ->
                                CallFailedException.unavailable(
                                        "the cluster is not running on this machine")),
                TYPE,
                NAME);
    }

    /** Like a provider's balancer, the clients leave out an external entry during its turn. */
    private static List<Page> pages(Maintenance state, ClusterState cluster) {
        Optional<IpAddress> absent =
                cluster.membership()
                        .find(state.machine())
                        .map(member -> IpAddress.parse(member.addresses().getFirst()));
        return state.order().pages().stream()
                .map(page -> absent.map(page::without).orElse(page))
                .toList();
    }

    private static MaintenanceHost host(DaemonContext daemon) {
        return new MaintenanceHost(AgentPaths.of("", daemon.state()));
    }

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        operations
                .on(
                        MaintenanceClient.STATE,
                        _ -> new MaintenanceClient.Known(value(daemon).readLatest()))
                .on(
                        MaintenanceClient.REPLACE,
                        update -> replace(value(daemon), update.expected(), update.next()))
                .on(MaintenanceClient.OUTPUT, position -> Bytes.of(host(daemon).output(position)));
    }

    private static boolean replace(
            ReplicatedValue<Maintenance> value, Optional<Maintenance> expected, Maintenance next)
            throws IOException, InterruptedException {
        return value.update(
                        known -> known.equals(expected) ? Optional.of(next) : known,
                        ReplicatedValue.Option.READ_LATEST)
                .value()
                .equals(Optional.of(next));
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        context = daemon;
        node.subscribeState(state -> {
            if (isActive(state)) {
                loop.start();
                loop.resume();
            }
        });
    }

    private long pauseMs() {
        boolean active =
                Optional.ofNullable(context)
                        .flatMap(daemon -> daemon.node().get())
                        .filter(node -> isActive(node.state()))
                        .isPresent();
        return active || clients != null ? INTERVAL_MS : Loop.UNTIL_WOKEN;
    }

    private void round() throws IOException, InterruptedException {
        DaemonContext daemon = Objects.requireNonNull(context);
        ReplicatedValue<Maintenance> value = value(daemon);
        Optional<Maintenance> active = value.readLatest().filter(Maintenance::isActive);
        String self = value.node().self();
        if (active.filter(Maintenance::isHeld).isPresent()) {
            endClients();
            return;
        }
        if (active.filter(each -> each.observer().equals(self)).isPresent()) {
            observe(value, active.orElseThrow());
            return;
        }
        endClients();
        noticed = NO_REQUESTS;
        if (active.filter(each -> each.machine().equals(self)).isPresent()) {
            if (turn == null) {
                turn =
                        new MachineTurn(
                                new DaemonCluster(System.getenv(), LOG::info),
                                host(daemon),
                                LOG::info);
            }
            turn.advance(active.orElseThrow());
            loop.wake();
        }
    }

    private void observe(ReplicatedValue<Maintenance> value, Maintenance state)
            throws IOException, InterruptedException {
        if (state.stage() == Maintenance.Stage.REPORTING) {
            endClients();
            replace(value, Optional.of(state), state.reported(noticed));
            noticed = NO_REQUESTS;
            return;
        }
        if (clients == null && !state.order().pages().isEmpty()) {
            clients = new RequestLoad(pages(state, value.node().state()));
        }
        if (seenMs == 0 || value.node().state().isUp(state.machine())) {
            seenMs = SystemClock.nowMs();
        }
        if (SystemClock.nowMs() - seenMs > ABSENCE_LIMIT_MS) {
            replace(
                    value,
                    Optional.of(state),
                    state.failed("it has not come back", Maintenance.Stage.REPORTING));
        } else if (state.stage() == Maintenance.Stage.WAITING) {
            replace(value, Optional.of(state), state.afterStage());
        }
    }

    private void endClients() {
        if (clients != null) {
            noticed = noticed.plus(clients.finish());
            clients = null;
        }
        seenMs = 0;
    }

    @Override
    public void stopping() {
        loop.stop();
    }

    @Override
    public void close() {
        loop.stop();
        Optional.ofNullable(clients).ifPresent(RequestLoad::close);
    }
}
