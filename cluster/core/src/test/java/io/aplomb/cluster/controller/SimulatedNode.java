package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.LeaseTiming;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine with a daemon, a watchdog process and resources. Each process can be killed
 * or paused, and the machine can be paused or lose power. Its clock restarts at each boot.
 */
final class SimulatedNode {
    private final String name;
    private final SimulatedCluster cluster;

    /** The resources that actually run here. */
    private final Set<String> active = new TreeSet<>();

    /** The resources whose agents cannot stop them. Killing them still works. */
    private final Set<String> failingStops = new TreeSet<>();

    private @Nullable SimulatedDaemon daemon;
    private @Nullable SimulatedWatchdog watchdog;
    private @Nullable SimulatedExecutor lastExecutor;
    private boolean powered;
    private long bootNs;

    /** The time from which a paused machine runs, and has had time to notice an expired lease. */
    private long pausedUntilNs;

    // The contents of its disk.
    private SimulatedStore store;
    private Membership membership;
    private int longestLeaseMs = LeaseTiming.DEFAULT.leaseMs();

    SimulatedNode(String name, SimulatedCluster cluster, SimulatedStore store) {
        this.name = name;
        this.cluster = cluster;
        this.store = store;
        this.membership = store.state().membership();
    }

    String name() {
        return name;
    }

    long nowNs() {
        return cluster.events().nowNs() - bootNs + EventQueue.MS;
    }

    SimulatedStore store() {
        return store;
    }

    @Nullable SimulatedDaemon daemon() {
        return daemon;
    }

    @Nullable SimulatedWatchdog watchdog() {
        return watchdog;
    }

    boolean hasDaemon() {
        return daemon != null;
    }

    /** Returns whether its daemon is running and not paused. */
    boolean isRunning() {
        return daemon != null && daemon.process().isRunning();
    }

    /**
     * Returns whether the machine is paused. Its resources then do nothing, and no software on it
     * can stop them; docs/internals/safety.md states this limit.
     */
    boolean isPaused() {
        return cluster.events().nowNs() < pausedUntilNs;
    }

    Set<String> active() {
        return active;
    }

    Set<String> failingStops() {
        return failingStops;
    }

    void activate(String resource) {
        if (active.add(resource)) {
            cluster.disturbed(resource + " starts on " + name);
            cluster.check();
        }
    }

    void deactivate(String resource, String how) {
        if (active.remove(resource)) {
            cluster.disturbed(resource + " on " + name + " is " + how);
        }
    }

    int longestLeaseMs() {
        return longestLeaseMs;
    }

    void persistLease(int leaseMs) {
        longestLeaseMs = Math.max(longestLeaseMs, leaseMs);
    }

    void persist(Membership latest) {
        if (latest.generation() >= membership.generation()) {
            membership = latest;
        }
    }

    /** Powers the machine on if it is off, and starts the daemon if there is none. */
    void boot() {
        if (!powered) {
            powered = true;
            bootNs = cluster.events().nowNs();
        }
        if (daemon != null || pausedUntilNs == Long.MAX_VALUE) {
            return;
        }
        SimulatedWatchdog attached =
                watchdog == null ? new SimulatedWatchdog(this, cluster) : watchdog;
        watchdog = attached;
        daemon = new SimulatedDaemon(this, cluster, attached, lastExecutor);
        daemon.start(membership);
        attached.attach();
    }

    void powerOff() {
        exitDaemon();
        watchdogExits();
        powered = false;
        pausedUntilNs = 0;
        lastExecutor = null;
        active.clear();
    }

    /** Kills the daemon, unless its watchdog is being replaced: nothing survives losing both. */
    void killDaemon() {
        if (watchdog != null) {
            closeLinks(Input.Loss.PROCESS_DEATH);
        }
    }

    /** Kills the watchdog if the daemon is there to start another. */
    void killWatchdog(int restartMs) {
        SimulatedDaemon parent = daemon;
        if (parent == null || !isRunning() || watchdog == null) {
            return;
        }
        watchdogExits();
        parent.process()
                .after(
                        restartMs,
                        () -> {
                            watchdog = new SimulatedWatchdog(this, cluster);
                            parent.restore(watchdog);
                        });
    }

    void watchdogExits() {
        if (watchdog != null) {
            watchdog.process().exit();
            watchdog = null;
        }
    }

    private void exitDaemon() {
        if (daemon != null) {
            daemon.process().exit();
            lastExecutor = daemon.executor();
            daemon = null;
        }
    }

    private void closeLinks(Input.Loss cause) {
        exitDaemon();
        for (SimulatedNode other : cluster.nodes()) {
            SimulatedDaemon peer = other.daemon;
            if (peer != null && cluster.network().connects(name, other.name)) {
                peer.process().after(5, () -> peer.linkClosed(name, cause));
            }
        }
    }

    /** Delivers a status from the watchdog. */
    void report(LeaseStatus status) {
        SimulatedDaemon receiver = daemon;
        if (receiver != null) {
            receiver.process().after(0, () -> receiver.received(status));
        }
    }

    /** Gives the daemon an input, if there is a daemon. */
    void tell(Input input) {
        if (daemon != null) {
            daemon.later(1, input);
        }
    }

    /** Ends both processes after a clean shutdown. */
    void left() {
        closeLinks(Input.Loss.GOODBYE);
        watchdogExits();
    }

    void pauseDaemon() {
        if (daemon != null && watchdog != null) {
            daemon.process().pause();
        }
    }

    void pause() {
        if (powered) {
            pausedUntilNs = Long.MAX_VALUE;
            if (daemon != null) {
                daemon.process().pause();
            }
            if (watchdog != null) {
                watchdog.process().pause();
            }
        }
    }

    void resume() {
        if (pausedUntilNs == Long.MAX_VALUE) {
            pausedUntilNs =
                    cluster.events().nowNs() + 2 * SimulatedWatchdog.KILL_MS * EventQueue.MS;
        }
        if (watchdog != null) {
            watchdog.process().resume();
        }
        if (daemon != null) {
            daemon.process().resume();
        }
    }

    void continueAlone() {
        store = cluster.add(store.continueAlone(name));
        membership = store.members();
    }

    /** Wipes the store and starts again, without a vote, in a newer generation. */
    void rejoin(long generation) {
        closeLinks(Input.Loss.PROCESS_DEATH);
        watchdogExits();
        store = cluster.store(generation);
        membership =
                SimulatedStore.changed(
                        membership,
                        generation,
                        member ->
                                member.name().equals(name)
                                        ? member.withDataGeneration(generation)
                                                .withKind(Member.Kind.LISTENER)
                                        : member);
        boot();
    }

    /** Returns the node's state, for failure messages. */
    String describe() {
        return "%s: powered %s, daemon %s, watchdog %s, active %s"
                .formatted(
                        name,
                        powered,
                        isRunning(),
                        watchdog == null ? "none" : watchdog.configuration(),
                        active);
    }
}
