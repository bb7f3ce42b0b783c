package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.Heartbeat;
import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeaseKeeper;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A simulated watchdog process around the real {@link LeaseKeeper}. */
final class SimulatedWatchdog {
    /** The maximum time that it takes to kill the resources. */
    static final int KILL_MS = 30;

    private static final int ORDERLY_STOP_MS = 800;

    /** Interval between reports to the daemon that contain nothing new but times. */
    private static final long STATUS_NS = 100 * EventQueue.MS;

    private final SimulatedNode node;
    private final SimulatedCluster cluster;
    private final SimulatedProcess process;
    private final LeaseKeeper keeper;

    /** The resources that the daemon has registered. It can stop no others. */
    private final Set<String> registered = new TreeSet<>();

    private final Map<String, Heartbeat.Sender> lastSeen = new HashMap<>();

    private LeaseConfiguration configuration = LeaseConfiguration.NONE;
    private @Nullable LeaseStatus reported;
    private long reportedNs;
    private long timerNs = Long.MAX_VALUE;
    private boolean killing;
    private boolean releasing;

    SimulatedWatchdog(SimulatedNode node, SimulatedCluster cluster) {
        this.node = node;
        this.cluster = cluster;
        this.process = new SimulatedProcess(cluster.events());
        this.keeper =
                new LeaseKeeper(
                        node.name(),
                        cluster.random().nextLong(),
                        node.longestLeaseMs(),
                        node.nowNs());
        keeper.setPeers(cluster.names());
    }

    SimulatedProcess process() {
        return process;
    }

    Set<String> registered() {
        return registered;
    }

    /** Sends the status to a daemon that has just attached. */
    void attach() {
        reported = null;
        process.run(this::poll);
    }

    void configure(LeaseConfiguration next) {
        configuration = next;
        keeper.configure(next, node.nowNs());
        poll();
    }

    void restore(LeaseConfiguration last, LeaseStatus.OwnLease lease) {
        configuration = last;
        keeper.configure(last, node.nowNs());
        keeper.restore(lease, node.nowNs());
        poll();
    }

    LeaseConfiguration configuration() {
        return configuration;
    }

    void keepalive(boolean leaderContact) {
        process.run(() -> keeper.keepalive(leaderContact, node.nowNs()));
    }

    private void receive(String from, Heartbeat heartbeat) {
        keeper.receive(from, heartbeat, node.nowNs());
        // A routine heartbeat can wait for the next poll, which keeps the simulation fast.
        boolean news =
                heartbeat.urgent()
                        || !heartbeat.sender().equals(lastSeen.put(from, heartbeat.sender()));
        if (news || reported == null || !reported.own().held()) {
            wakeAt(node.nowNs() + EventQueue.MS);
        }
    }

    private void wakeAt(long dueNs) {
        if (dueNs < timerNs) {
            timerNs = dueNs;
            process.afterNs(
                    dueNs - node.nowNs(),
                    () -> {
                        if (timerNs == dueNs) {
                            timerNs = Long.MAX_VALUE;
                            poll();
                        }
                    });
        }
    }

    private void poll() {
        long nowNs = node.nowNs();
        keeper.poll(nowNs).forEach(this::send);
        LeaseStatus status = keeper.status(nowNs);
        enforce(status.own());
        if (reported == null || status.differsFrom(reported) || nowNs - reportedNs >= STATUS_NS) {
            reported = status;
            reportedNs = nowNs;
            node.report(status);
        }
        if (keeper.isFinished(nowNs) && !node.hasDaemon()) {
            node.watchdogExits();
        } else {
            wakeAt(Math.max(nowNs + 1, keeper.dueNs(nowNs)));
        }
    }

    private void send(LeaseKeeper.Outgoing outgoing) {
        int delayMs = cluster.network().datagramMs(node.name(), outgoing.peer());
        SimulatedWatchdog peer = cluster.node(outgoing.peer()).watchdog();
        if (delayMs >= 0 && peer != null) {
            peer.process.after(delayMs, () -> peer.receive(node.name(), outgoing.heartbeat()));
        }
    }

    private void enforce(LeaseStatus.OwnLease lease) {
        boolean exposed =
                !lease.held()
                        && configuration.policy() != LeaseExpiryPolicy.FREEZE
                        && !configuration.unguarded().containsAll(registered);
        if ((exposed || lease.phase() == LeasePhase.EXPIRED) && !killing) {
            killing = true;
            process.after(cluster.random().nextInt(KILL_MS), () -> stop("killed", lease.session()));
        } else if (lease.phase() == LeasePhase.RELEASING && !releasing) {
            releasing = true;
            process.after(
                    cluster.random().nextInt(ORDERLY_STOP_MS),
                    () -> stop("stopped", lease.session()));
        }
    }

    private void stop(String how, long session) {
        killing = false;
        releasing = false;
        if (session != configuration.ownSession() && keeper.own(node.nowNs()).held()) {
            return;
        }
        for (String resource : List.copyOf(registered)) {
            if (!configuration.unguarded().contains(resource)) {
                node.deactivate(resource, how + " by the watchdog");
                registered.remove(resource);
            }
        }
        keeper.stopFinished(true, node.nowNs());
        poll();
    }
}
