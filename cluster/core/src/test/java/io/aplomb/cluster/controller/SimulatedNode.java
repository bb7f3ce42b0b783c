package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine that runs the real controller. Its process can be killed, suspended and
 * started, and the machine can lose power. Resources outlive the process until the lease watchdog
 * stops them.
 */
final class SimulatedNode {
    /** The maximum time that the lease watchdog takes to stop all resources. */
    private static final int WATCHDOG_STOP_MS = 30;

    private final String name;
    private final SimulatedCluster cluster;
    private final EventQueue events;
    private final Random random;

    /** The resources that actually run here. */
    private final TreeSet<String> active = new TreeSet<>();

    private final Map<String, OperationRequest> recurring = new LinkedHashMap<>();
    private final Map<String, Integer> lastRc = new HashMap<>();
    private final Map<String, Long> lastHeartbeatNs = new HashMap<>();
    private final Map<String, Boolean> peerUp = new HashMap<>();
    private final Deque<Input> whileFrozen = new ArrayDeque<>();

    /** Operations that wait for a lease. */
    private final Deque<OperationRequest> waiting = new ArrayDeque<>();

    private @Nullable Controller controller;
    private @Nullable Leases leases;
    private LeaseExpiryPolicy policy = LeaseExpiryPolicy.STOP;
    private int incarnation;
    private int appliedTo;
    private long calls;
    private boolean powered = true;

    /** The longest grant that this machine has ever issued. Survives process restarts. */
    private int keptLeaseMs = LeaseSettings.DEFAULT.leaseMs();

    private boolean running;
    private boolean frozen;
    private boolean held;
    private boolean watchdogActed;

    SimulatedNode(String name, SimulatedCluster cluster, EventQueue events, Random random) {
        this.name = name;
        this.cluster = cluster;
        this.events = events;
        this.random = random;
    }

    String name() {
        return name;
    }

    boolean isRunning() {
        return running && powered && !frozen;
    }

    /** Returns the number of times the process has started. */
    int incarnation() {
        return incarnation;
    }

    boolean isPowered() {
        return powered;
    }

    boolean isFrozen() {
        return frozen;
    }

    TreeSet<String> active() {
        return active;
    }

    @Nullable Controller controller() {
        return controller;
    }

    /** Returns the node's state, for failure messages. */
    String describe() {
        Leases own = leases;
        return "%s running %s frozen %s held %s applied %d lease %d peers %s active %s"
                .formatted(
                        name,
                        running,
                        frozen,
                        held,
                        appliedTo,
                        own == null
                                ? 0
                                : (own.leaseUntilNs(events.nowNs()) - events.nowNs())
                                        / EventQueue.MS,
                        peerUp,
                        active);
    }

    void start() {
        if (running || !powered) {
            return;
        }
        incarnation++;
        running = true;
        frozen = false;
        held = false;
        watchdogActed = false;
        appliedTo = 0;
        recurring.clear();
        waiting.clear();
        whileFrozen.clear();
        lastRc.clear();
        lastHeartbeatNs.clear();
        peerUp.clear();
        leases = new Leases(name, keptLeaseMs, keptLeaseMs, events.nowNs());
        controller = new Controller(name, name + '-' + incarnation, Map.of(), events.nowNs());
        on(new Input.Restored(cluster.initial()));
        int mine = incarnation;
        events.after(random.nextInt(50) * EventQueue.MS, () -> heartbeat(mine));
        events.after(random.nextInt(10) * EventQueue.MS, () -> tick(mine));
        catchUpSoon();
    }

    /** Kills the process. The lease watchdog survives and stops the resources. */
    void kill() {
        if (!running) {
            return;
        }
        running = false;
        frozen = false;
        controller = null;
        leases = null;
        watchdogStopsResources();
        int mine = incarnation;
        for (SimulatedNode other : cluster.nodes()) {
            events.after(
                    (5 + random.nextInt(15)) * EventQueue.MS,
                    () -> {
                        if (!running
                                && incarnation == mine
                                && cluster.areConnected(name, other.name)) {
                            other.lose(name, Input.Loss.PROCESS_DEATH);
                        }
                    });
        }
    }

    /** Requests a clean shutdown. */
    void leave() {
        on(new Input.LeaveRequested());
    }

    /** Cuts the power immediately. */
    void powerOff() {
        running = false;
        frozen = false;
        powered = false;
        controller = null;
        leases = null;
        active.clear();
    }

    void powerOn() {
        powered = true;
    }

    void freeze() {
        frozen = running;
    }

    void thaw() {
        if (frozen) {
            frozen = false;
            List.copyOf(whileFrozen).forEach(input -> later(0, input));
            whileFrozen.clear();
            catchUpSoon();
        }
    }

    /** Makes a local resource fail. */
    void breakResource(String resource) {
        active.remove(resource);
    }

    private void watchdogStopsResources() {
        watchdogActed = true;
        events.after(
                random.nextInt(WATCHDOG_STOP_MS) * EventQueue.MS,
                () -> {
                    active.clear();
                    recurring.clear();
                    cluster.check();
                });
    }

    void later(int withinMs, Input input) {
        int mine = incarnation;
        events.after(
                (1 + random.nextInt(Math.max(1, withinMs))) * EventQueue.MS,
                () -> {
                    if (incarnation == mine) {
                        on(input);
                    }
                });
    }

    void on(Input input) {
        Controller mine = controller;
        if (mine == null || !powered) {
            return;
        }
        if (frozen) {
            whileFrozen.add(input);
            return;
        }
        Now now =
                new Now(
                        events.nowNs(),
                        1_700_000_000_000L + events.nowNs() / EventQueue.MS,
                        ZoneOffset.UTC);
        for (Effect effect : mine.on(input, now)) {
            perform(effect);
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.Submit submit -> cluster.store().submit(this, submit.command());
            case Effect.Send send -> message(send.to(), send.message());
            case Effect.Execute execute -> execute(execute.request());
            case Effect.Forget forget ->
                    recurring
                            .values()
                            .removeIf(request -> request.resource().equals(forget.resource()));
            case Effect.StopEverything _ -> {
                waiting.clear();
                recurring.clear();
                int mine = incarnation;
                events.after(
                        (1 + random.nextInt(WATCHDOG_STOP_MS)) * EventQueue.MS,
                        () -> {
                            if (incarnation == mine && running) {
                                active.clear();
                                on(new Input.AllStopped());
                            }
                        });
            }
            case Effect.Fence fence -> fence(fence);
            case Effect.UpdateLeases update -> {
                Leases mine = leases;
                if (mine != null) {
                    // Persist it first, as the real node does.
                    keptLeaseMs = Math.max(keptLeaseMs, update.leaseMs());
                    mine.update(update.voters(), update.joined(), update.open(), update.leaseMs());
                }
            }
            case Effect.ReportRevocation revocation -> {
                Leases mine = leases;
                if (mine != null) {
                    long remaining = mine.remainingMs(revocation.node(), events.nowNs());
                    message(
                            revocation.to(),
                            new NodeMessage.RevocationAck(
                                    revocation.node(),
                                    revocation.session(),
                                    revocation.revocation(),
                                    remaining));
                }
            }
            case Effect.SetLeaseExpiryPolicy expiry -> policy = expiry.policy();
            case Effect.ContinueAlone _ ->
                    throw new IllegalStateException("two-node clusters are not simulated");
            case Effect.RejoinGeneration _ ->
                    throw new IllegalStateException("only one generation is simulated");
            case Effect.Left _ -> {
                running = false;
                controller = null;
                leases = null;
            }
            case Effect.Report report -> cluster.report(name, report.event());
        }
    }

    /**
     * Simulates a fence device, which powers the machine off, and on again for a reboot, or fails.
     */
    private void fence(Effect.Fence fence) {
        SimulatedNode target = cluster.node(fence.target());
        int mine = incarnation;
        events.after(
                (fence.delayMs() + 100 + random.nextInt(900)) * EventQueue.MS,
                () -> {
                    boolean works = !cluster.devicesFail() || random.nextInt(5) > 0;
                    if (works && !fence.action().equals("on")) {
                        cluster.log("fenced: " + fence.target() + " by " + name);
                        target.powerOff();
                        if (fence.action().equals("reboot")) {
                            events.after(
                                    (1000 + random.nextInt(2000)) * EventQueue.MS,
                                    () -> {
                                        target.powerOn();
                                        target.start();
                                    });
                        }
                    }
                    if (incarnation == mine) {
                        on(
                                new Input.FencingFinished(
                                        new FencingRecord(
                                                fence.target(),
                                                fence.action(),
                                                SimulatedCluster.DEVICE,
                                                name,
                                                works,
                                                1_700_000_000_000L + events.nowNs() / EventQueue.MS,
                                                works ? "" : "it does not answer")));
                    }
                });
    }

    private void message(String to, NodeMessage message) {
        NodeMessage read = NodeMessage.decode(message.encode());
        if (read == null) {
            throw new IllegalStateException("a message that cannot be read");
        }
        SimulatedNode other = cluster.node(to);
        if (other != this && cluster.losesMessages() && random.nextInt(10) == 0) {
            // Lost with its link.
            return;
        }
        events.after(
                random.nextInt(3) * EventQueue.MS,
                () -> {
                    if (other == this || cluster.areConnected(name, to)) {
                        other.on(new Input.Received(name, read));
                    }
                });
    }

    private void execute(OperationRequest request) {
        Leases mine = leases;
        if (mine == null || mine.leaseUntilNs(events.nowNs()) < events.nowNs()) {
            waiting.add(request);
            return;
        }
        String key = request.resource() + '/' + request.operation() + '/' + request.intervalMs();
        switch (request.operation()) {
            case "start", "migrate_from" -> {
                active.add(request.resource());
                cluster.check();
                finish(request, cluster.startFails(request.resource()) ? 1 : 0, 30);
            }
            case "stop" ->
                    afterwards(
                            20,
                            () -> {
                                active.remove(request.resource());
                                finish(request, 0, 1);
                            });
            case "cancel" -> {
                String operation =
                        request.parameters().getOrDefault("CRM_meta_operation", "monitor");
                recurring.remove(request.resource() + '/' + operation + '/' + request.intervalMs());
                finish(request, 0, 5);
            }
            case "monitor" -> {
                int rc = active.contains(request.resource()) ? 0 : 7;
                if (request.intervalMs() > 0) {
                    recurring.put(key, request);
                    lastRc.put(key, rc);
                    events.after(request.intervalMs() * EventQueue.MS, () -> monitor(key, request));
                }
                finish(request, rc, 10);
            }
            default -> finish(request, 0, 10);
        }
    }

    private void afterwards(int withinMs, Runnable action) {
        int mine = incarnation;
        events.after(
                random.nextInt(withinMs) * EventQueue.MS,
                () -> {
                    if (incarnation == mine && running && powered) {
                        action.run();
                    }
                });
    }

    private void monitor(String key, OperationRequest request) {
        if (recurring.get(key) != request || !running || !powered) {
            return;
        }
        int rc = active.contains(request.resource()) ? 0 : 7;
        if (!frozen && lastRc.put(key, rc) != rc) {
            finish(request, rc, 5);
        }
        events.after(request.intervalMs() * EventQueue.MS, () -> monitor(key, request));
    }

    private void finish(OperationRequest request, int rc, int withinMs) {
        long call = ++calls;
        long nowS = 1_700_000_000L + events.nowNs() / EventQueue.MS / 1000;
        later(
                withinMs,
                new Input.Finished(
                        new OperationResult(
                                request,
                                call,
                                rc,
                                OperationResult.Status.DONE,
                                "",
                                0,
                                withinMs,
                                nowS,
                                nowS)));
    }

    private void heartbeat(int mine) {
        if (incarnation != mine || !running || !powered) {
            return;
        }
        Leases own = leases;
        if (!frozen && own != null) {
            for (SimulatedNode other : cluster.nodes()) {
                if (other == this || !cluster.areConnected(name, other.name)) {
                    continue;
                }
                LeaseHeartbeat heartbeat =
                        LeaseHeartbeat.decode(own.heartbeat(other.name, events.nowNs()).encode());
                if (heartbeat != null) {
                    events.after(
                            random.nextInt(4) * EventQueue.MS,
                            () -> other.receiveHeartbeat(name, heartbeat));
                }
            }
        }
        events.after((40 + random.nextInt(20)) * EventQueue.MS, () -> heartbeat(mine));
    }

    private void receiveHeartbeat(String from, LeaseHeartbeat heartbeat) {
        Leases own = leases;
        if (!isRunning() || own == null) {
            return;
        }
        own.received(from, heartbeat, events.nowNs());
        lastHeartbeatNs.put(from, events.nowNs());
        if (!peerUp.getOrDefault(from, false)) {
            peerUp.put(from, true);
            on(new Input.PeerUp(from));
        }
    }

    private void lose(String peer, Input.Loss cause) {
        if (isRunning() && peerUp.getOrDefault(peer, false)) {
            peerUp.put(peer, false);
            on(new Input.PeerDown(peer, cause));
        }
    }

    /**
     * Runs every ten milliseconds: detects silent peers, checks the lease and ticks the controller.
     */
    private void tick(int mine) {
        if (incarnation != mine || !running || !powered) {
            return;
        }
        runWatchdog();
        if (!frozen) {
            for (Map.Entry<String, Boolean> peer : Map.copyOf(peerUp).entrySet()) {
                long silence = events.nowNs() - lastHeartbeatNs.getOrDefault(peer.getKey(), 0L);
                if (peer.getValue() && silence > 200 * EventQueue.MS) {
                    lose(peer.getKey(), Input.Loss.SILENCE);
                }
            }
            pollLeader();
            on(new Input.Tick());
        }
        events.after(10 * EventQueue.MS, () -> tick(mine));
    }

    /** Polls for the leader, because notifications can be lost. */
    private void pollLeader() {
        SimulatedStore store = cluster.store();
        String leader = store.leader();
        Controller mine = controller;
        if (leader == null || mine == null || !store.isLed() || !store.reaches(this)) {
            return;
        }
        if (leader.equals(name) && mine.leaderTerm() != store.term()) {
            catchUp();
            on(new Input.Leads(store.term()));
        } else if (!leader.equals(name) && !leader.equals(mine.leader())) {
            on(new Input.Follows(leader, store.term()));
        }
    }

    /**
     * Simulates the lease watchdog, which enforces the deadline even while the process is
     * suspended.
     */
    private void runWatchdog() {
        Leases own = leases;
        if (own == null) {
            return;
        }
        boolean valid =
                frozen
                        ? held && events.nowNs() < frozenDeadlineNs
                        : events.nowNs() < own.leaseUntilNs(events.nowNs());
        if (!frozen) {
            frozenDeadlineNs = own.leaseUntilNs(events.nowNs());
        }
        if (valid && !frozen) {
            List<OperationRequest> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(this::execute);
        }
        if (valid && !held) {
            held = true;
            watchdogActed = false;
            on(new Input.LeaseHeld());
        } else if (!valid && held) {
            held = false;
            if (policy == LeaseExpiryPolicy.STOP && !watchdogActed) {
                watchdogStopsResources();
            }
            on(new Input.LeaseExpired());
        }
    }

    private long frozenDeadlineNs;

    void catchUpSoon() {
        int mine = incarnation;
        events.after(
                random.nextInt(8) * EventQueue.MS,
                () -> {
                    if (incarnation == mine) {
                        catchUp();
                    }
                });
    }

    /** Applies the committed entries, if the leader can reach this node. */
    void catchUp() {
        SimulatedStore store = cluster.store();
        if (!isRunning()) {
            return;
        }
        if (!store.reaches(this)) {
            return;
        }
        while (appliedTo < store.length() && isRunning()) {
            int index = appliedTo++;
            StateMachine.Applied applied = store.applied(index);
            on(new Input.Applied(store.command(index), applied.reply(), applied.state(), 0));
        }
    }
}
