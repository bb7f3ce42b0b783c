package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseStatus;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A simulated daemon process around the real {@link Controller}. */
final class SimulatedDaemon {
    private static final long POLL_MS = 100;
    private static final long BUSY_TICK_MS = 25;

    /** The timeout of a link, and of the contact with the leader. */
    private static final long TIMEOUT_NS = 5_000 * EventQueue.MS;

    private final SimulatedNode node;
    private final SimulatedCluster cluster;
    private final SimulatedProcess process;
    private final Controller controller;
    private final SimulatedExecutor executor;
    private final @Nullable SimulatedExecutor previous;
    private final Set<String> registered = new TreeSet<>();

    /** When each link that is up last worked. */
    private final Map<String, Long> linksNs = new HashMap<>();

    /** Operations that wait for a lease. */
    private final Deque<OperationRequest> waiting = new ArrayDeque<>();

    private LeaseConfiguration configuration;
    private @Nullable LeaseStatus status;
    private long leaderContactNs = Long.MIN_VALUE / 2;
    private int appliedTo;
    private boolean ticking;

    /**
     * Creates a daemon.
     *
     * @param previous the executor of the previous daemon since the machine booted, if any
     */
    SimulatedDaemon(
            SimulatedNode node,
            SimulatedCluster cluster,
            SimulatedWatchdog watchdog,
            @Nullable SimulatedExecutor previous) {
        this.node = node;
        this.cluster = cluster;
        this.previous = previous;
        this.process = new SimulatedProcess(cluster.events());
        this.controller =
                new Controller(node.name(), "p" + cluster.nextCallId(), Map.of(), node.nowNs());
        this.executor = new SimulatedExecutor(node, cluster, this);
        this.configuration = watchdog.configuration();
        registered.addAll(watchdog.registered());
    }

    void start(Membership membership) {
        on(new Input.Restored(ClusterState.initial(membership)));
        process.after(cluster.random().nextLong(POLL_MS), this::poll);
    }

    SimulatedProcess process() {
        return process;
    }

    SimulatedExecutor executor() {
        return executor;
    }

    Controller controller() {
        return controller;
    }

    Set<String> registered() {
        return registered;
    }

    void register(String resource) {
        registered.add(resource);
        SimulatedWatchdog watchdog = node.watchdog();
        if (watchdog != null) {
            watchdog.registered().add(resource);
        }
    }

    void release(String resource) {
        registered.remove(resource);
        SimulatedWatchdog watchdog = node.watchdog();
        if (watchdog != null) {
            watchdog.registered().remove(resource);
        }
    }

    /** Gives a new watchdog process the state of the one that it replaces. */
    void restore(SimulatedWatchdog watchdog) {
        watchdog.registered().addAll(registered);
        if (status == null) {
            watchdog.attach();
        } else {
            watchdog.restore(configuration, status.own());
        }
    }

    void received(LeaseStatus latest) {
        status = latest;
        on(new Input.LeaseChanged(latest));
        while (!waiting.isEmpty() && mayExecute()) {
            executor.execute(waiting.remove());
        }
    }

    private boolean mayExecute() {
        return status != null && node.nowNs() < status.own().untilNs() && node.watchdog() != null;
    }

    void later(int withinMs, Input input) {
        process.after(1 + cluster.random().nextInt(withinMs), () -> on(input));
    }

    void on(Input input) {
        Now now = new Now(node.nowNs(), cluster.wallMs(), ZoneOffset.UTC);
        controller.on(input, now).forEach(this::perform);
        if (!ticking && controller.isBusy()) {
            ticking = true;
            process.after(
                    BUSY_TICK_MS,
                    () -> {
                        ticking = false;
                        on(new Input.Tick());
                    });
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.Submit submit -> node.store().submit(node, submit.command());
            case Effect.Send send -> send(send.to(), send.message());
            case Effect.Execute execute -> {
                if (mayExecute()) {
                    executor.execute(execute.request());
                } else {
                    waiting.add(execute.request());
                }
            }
            case Effect.Forget forget -> executor.forget(forget.resource());
            case Effect.AdoptResources _ -> {
                // A full disk can have prevented the record.
                if (previous != null && cluster.random().nextInt(8) > 0) {
                    executor.adopt(previous);
                } else {
                    later(10, new Input.AdoptionFailed());
                }
            }
            case Effect.StopEverything stop -> stopEverything(stop.except());
            case Effect.Fence fence -> fence(fence);
            case Effect.ConfigureLease configure -> configure(configure.configuration());
            case Effect.LeaderSuspected suspected ->
                    node.store().forceElection(node, suspected.node());
            case Effect.ContinueAlone _ -> process.after(100, node::continueAlone);
            case Effect.RejoinGeneration rejoin -> {
                executor.cancelAll();
                executor.stopAll(controller.unguarded());
                process.after(1, () -> node.rejoin(rejoin.generation()));
            }
            case Effect.Left _ -> process.after(1, node::left);
            case Effect.Report report -> cluster.report(node.name(), report.event());
        }
    }

    private void configure(LeaseConfiguration next) {
        configuration = next;
        node.persistLease(next.timing().leaseMs());
        SimulatedWatchdog watchdog = node.watchdog();
        if (watchdog != null) {
            watchdog.process().after(0, () -> watchdog.configure(next));
        }
    }

    private void stopEverything(Set<String> except) {
        waiting.clear();
        executor.cancelAll();
        process.after(
                SimulatedWatchdog.KILL_MS + cluster.random().nextInt(200),
                () -> {
                    Set<String> unguarded = new TreeSet<>(except);
                    unguarded.addAll(configuration.unguarded());
                    executor.stopAll(unguarded);
                    on(new Input.AllStopped());
                });
    }

    /**
     * Simulates a fence device, which powers the machine off, and on again for a reboot, or fails.
     */
    private void fence(Effect.Fence fence) {
        SimulatedNode target = cluster.node(fence.target());
        process.after(
                fence.delayMs() + 100 + cluster.random().nextInt(900),
                () -> {
                    boolean works = !cluster.isUnreliable() || cluster.random().nextInt(5) > 0;
                    if (works && !fence.action().equals("on")) {
                        cluster.disturbed(fence.target() + " is fenced by " + node.name());
                        target.powerOff();
                        if (fence.action().equals("reboot")) {
                            long bootMs = 1000 + cluster.random().nextInt(2000);
                            cluster.events().after(bootMs * EventQueue.MS, target::boot);
                        }
                    }
                    FencingRecord record =
                            new FencingRecord(
                                    fence.target(),
                                    fence.action(),
                                    SimulatedCluster.DEVICE,
                                    node.name(),
                                    works,
                                    cluster.wallMs(),
                                    works ? "" : "it does not answer");
                    later(1, new Input.FencingFinished(record));
                });
    }

    private void send(String to, NodeMessage message) {
        SimulatedDaemon other = cluster.node(to).daemon();
        boolean lost = other != this && cluster.isUnreliable() && cluster.random().nextInt(10) == 0;
        if (other != null && !lost && cluster.network().connects(node.name(), to)) {
            NodeMessage read = NodeMessage.decode(message.encode());
            if (read == null) {
                throw new IllegalStateException("a message that cannot be read");
            }
            other.process.after(
                    cluster.network().streamMs(node.name(), to),
                    () -> other.on(new Input.Received(node.name(), read)));
        }
    }

    /** Reports that a peer's daemon has closed its link. */
    void linkClosed(String peer, Input.Loss cause) {
        if (linksNs.remove(peer) != null) {
            on(new Input.PeerDown(peer, cause));
            node.store().forceElection(node, peer);
        }
    }

    private void poll() {
        pollLinks();
        pollStore();
        SimulatedWatchdog watchdog = node.watchdog();
        if (watchdog != null) {
            watchdog.keepalive(node.nowNs() - leaderContactNs < TIMEOUT_NS);
        }
        on(new Input.Tick());
        process.after(POLL_MS, this::poll);
    }

    private void pollLinks() {
        for (SimulatedNode other : cluster.nodes()) {
            String name = other.name();
            if (other != node
                    && other.isRunning()
                    && cluster.network().connects(node.name(), name)) {
                if (linksNs.put(name, node.nowNs()) == null) {
                    on(new Input.PeerUp(name));
                }
            } else if (node.nowNs() - linksNs.getOrDefault(name, node.nowNs()) > TIMEOUT_NS) {
                linksNs.remove(name);
                on(new Input.PeerDown(name, Input.Loss.SILENCE));
            }
        }
    }

    /** Polls for the leader, because notifications can be lost. */
    void pollStore() {
        SimulatedStore store = node.store();
        String leader = store.leader();
        if (store.reaches(node) && (leader != null || store.hasJustCommitted())) {
            catchUp(store);
        }
        if (leader == null || !store.reaches(node)) {
            boolean timedOut =
                    node.nowNs() - leaderContactNs > SimulatedStore.ELECTION_MS * EventQueue.MS;
            if (timedOut && controller.leader() != null) {
                on(new Input.Follows(null, store.term()));
            }
            return;
        }
        leaderContactNs = node.nowNs();
        if (leader.equals(node.name()) && controller.leaderTerm() != store.term()) {
            on(new Input.Leads(store.term()));
        } else if (!leader.equals(node.name()) && !leader.equals(controller.leader())) {
            on(new Input.Follows(leader, store.term()));
        }
    }

    private void catchUp(SimulatedStore store) {
        while (appliedTo < store.length()) {
            int index = appliedTo++;
            StateMachine.Applied applied = store.applied(index);
            node.persist(applied.state().membership());
            on(new Input.Applied(store.command(index), applied.reply(), applied.state(), 0));
        }
    }
}
