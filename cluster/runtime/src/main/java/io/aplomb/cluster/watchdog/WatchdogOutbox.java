package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.path.PathReport;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The daemon's copy of the watchdog's state. Each change is sent to the current process, and a new
 * process receives the whole copy. Thread-safe; no method blocks.
 */
final class WatchdogOutbox {

    /** The interval of the requests for a status. */
    static final long STATUS_INTERVAL_MS = 100;

    /** The same while the node {@linkplain #isAtRest is at rest}. */
    static final long RESTING_INTERVAL_MS = 250;

    /** A status shows when the lease ends, and must be renewed long before then. */
    private static final int MIN_STATUSES_PER_LEASE = 10;

    private final Consumer<LeaseStatus> statusListener;
    private final Map<String, LeasedResource> resources = new LinkedHashMap<>();

    /** The futures that wait for a mark, by its number. */
    private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();

    private LeaseWatchdogSettings settings;
    private LeaseConfiguration configuration;
    private HeartbeatNetwork network;
    private LeaseStatus status;
    private Set<String> starting = Set.of();
    private @Nullable WatchdogConnection connection;
    private Map<String, PathReport> paths = Map.of();
    private Runnable pathListener = () -> {};
    private boolean hearsAll;
    private boolean stopping;
    private boolean deviceFed;
    private WatchdogCommand.@Nullable Keepalive keepalive;
    private boolean keepaliveDue;
    private long marks;
    private long acknowledged;

    /** The mark that follows the last registration. */
    private long registeredMark;

    /**
     * Creates a copy of a state.
     *
     * @param statusListener receives every status in order, and must not block
     */
    WatchdogOutbox(WatchdogState state, Consumer<LeaseStatus> statusListener) {
        this.statusListener = statusListener;
        this.settings = state.settings();
        this.configuration = state.configuration();
        this.network = state.network();
        this.status =
                new LeaseStatus(
                        configuration.id(), true, state.lease(), Map.of(), Map.of(), Map.of());
        state.resources().forEach(resource -> resources.put(resource.id(), resource));
    }

    /** Sends all further commands to a process that has the state already. */
    synchronized void connect(WatchdogConnection next) {
        connection = next;
        send(new WatchdogCommand.Starting(starting));
        ping();
    }

    /** Sends the state and all further commands to a new process. */
    synchronized void initialize(WatchdogConnection next, int previousLeaseMs) {
        WatchdogState state =
                new WatchdogState(
                        settings,
                        configuration,
                        network,
                        status.own(),
                        List.copyOf(resources.values()));
        // First, or a process without a lease could announce that nothing is being started.
        next.send(new WatchdogCommand.Starting(starting));
        next.send(new WatchdogCommand.Initialize(state, previousLeaseMs));
        connect(next);
    }

    synchronized void disconnect() {
        connection = null;
        paths = Map.of();
        stopping = false;
    }

    synchronized void send(WatchdogCommand command) {
        if (connection != null) {
            connection.send(command);
        }
    }

    synchronized void configure(LeaseWatchdogSettings next) {
        if (!next.equals(settings)) {
            settings = next;
            send(new WatchdogCommand.Configure(next));
        }
    }

    synchronized void configure(LeaseConfiguration next) {
        configuration = next;
        send(new WatchdogCommand.ConfigureLease(next));
    }

    synchronized void changeNetwork(UnaryOperator<HeartbeatNetwork> change) {
        HeartbeatNetwork next = change.apply(network);
        if (!next.equals(network)) {
            network = next;
            send(new WatchdogCommand.ConfigureNetwork(next));
        }
    }

    synchronized CompletableFuture<Void> register(LeasedResource resource) {
        resources.put(resource.id(), resource);
        send(new WatchdogCommand.Register(resource));
        registeredMark = marks + 1;
        return acknowledgement();
    }

    synchronized void release(String id) {
        if (resources.remove(id) != null) {
            send(new WatchdogCommand.Release(id));
        }
    }

    synchronized CompletableFuture<Void> setStarting(Set<String> ids) {
        // The watchdog expects frequent keepalives during a start, so the last one must be recent.
        keepaliveDue |= isAtRest();
        starting = Set.copyOf(ids);
        send(new WatchdogCommand.Starting(starting));
        return acknowledgement();
    }

    /** Sends a keepalive. At rest, an unchanged one waits for the next request for a status. */
    synchronized void keepalive(boolean leaderContact) {
        WatchdogCommand.Keepalive next = new WatchdogCommand.Keepalive(leaderContact);
        keepaliveDue = next.equals(keepalive) && isAtRest();
        keepalive = next;
        if (!keepaliveDue) {
            send(next);
        }
    }

    /**
     * Returns whether nothing depends on frequent messages: the node holds a lease that is long
     * enough, hears all peers that have a session, and neither starts nor stops anything.
     */
    synchronized boolean isAtRest() {
        return connection != null
                && configuration.timing().leaseMs() >= MIN_STATUSES_PER_LEASE * RESTING_INTERVAL_MS
                && starting.isEmpty()
                && !stopping
                && status.own().held()
                && status.own().phase() == LeasePhase.ACTIVE
                && status.verdicts().isEmpty()
                && hearsAll;
    }

    /** Requests a status. */
    synchronized void ping() {
        if (keepaliveDue && keepalive != null) {
            send(keepalive);
            keepaliveDue = false;
        }
        marks++;
        send(new WatchdogCommand.Mark(marks));
    }

    /** Returns a future that completes once a watchdog has processed all earlier commands. */
    synchronized CompletableFuture<Void> acknowledgement() {
        ping();
        CompletableFuture<Void> future = new CompletableFuture<>();
        waiting.put(marks, future);
        return future;
    }

    void receive(WatchdogConnection from, WatchdogMessage.Status received) {
        List<CompletableFuture<Void>> done;
        synchronized (this) {
            if (from != connection) {
                return;
            }
            status = received.lease();
            stopping = received.stopping();
            hearsAll =
                    configuration.sessions().keySet().stream()
                            .map(status.peers()::get)
                            .allMatch(peer -> peer == null || isCurrent(peer));
            deviceFed = received.deviceFed();
            acknowledged = Math.max(acknowledged, received.mark());
            if (received.mark() >= registeredMark) {
                // The watchdog unregisters the resources that it has stopped.
                resources.keySet().retainAll(received.registered());
            }
            statusListener.accept(status);
            Map<Long, CompletableFuture<Void>> due = waiting.headMap(received.mark(), true);
            done = List.copyOf(due.values());
            due.clear();
        }
        done.forEach(future -> future.complete(null));
    }

    synchronized void receive(WatchdogConnection from, WatchdogMessage.Paths received) {
        if (from == connection) {
            paths = received.reports();
            pathListener.run();
        }
    }

    synchronized void onPaths(Runnable listener) {
        pathListener = listener;
    }

    synchronized Map<String, PathReport> paths() {
        return paths;
    }

    private boolean isCurrent(LeaseStatus.Peer peer) {
        return peer.heard() && peer.silentMs() < configuration.timing().silenceMs() / 2;
    }

    /** Returns whether the last known lease has run out, so that resources must stop. */
    synchronized boolean hasRunOut(long nowNs) {
        LeaseStatus.OwnLease own = status.own();
        return (own.phase() == LeasePhase.ACTIVE || own.phase() == LeasePhase.RELEASING)
                && own.untilNs() > 0
                && nowNs >= own.untilNs()
                && configuration.policy() != LeaseExpiryPolicy.FREEZE;
    }

    /**
     * Returns the guarded resources if the lease has run out. Under the policy {@code demote}, some
     * must keep running, so none is returned.
     */
    synchronized List<LeasedResource> toKill(long nowNs) {
        if (!hasRunOut(nowNs) || configuration.policy() == LeaseExpiryPolicy.DEMOTE) {
            return List.of();
        }
        return resources.values().stream()
                .filter(each -> !configuration.unguarded().contains(each.id()))
                .toList();
    }

    /**
     * Reports the end of the lease if it has run out. No peer counts as heard then, so the node
     * does not join again before it has a watchdog. Only for use while there is no process.
     */
    synchronized void expireIfRunOut(long nowNs) {
        if (hasRunOut(nowNs)) {
            LeaseStatus.OwnLease own =
                    new LeaseStatus.OwnLease(
                            status.own().session(),
                            LeasePhase.EXPIRED,
                            false,
                            status.own().untilNs(),
                            "its lease watchdog has failed");
            status =
                    new LeaseStatus(
                            status.configurationId(),
                            status.formerVoters(),
                            own,
                            Map.of(),
                            Map.of(),
                            Map.of());
            deviceFed = false;
            statusListener.accept(status);
        }
    }

    /** Cancels the pending futures, because nothing more will be delivered. */
    void abandon() {
        List<CompletableFuture<Void>> lost;
        synchronized (this) {
            lost = List.copyOf(waiting.values());
            waiting.clear();
        }
        lost.forEach(future -> future.cancel(false));
    }

    /** Records that no process could take over the watchdog device. */
    synchronized void deviceAbandoned() {
        deviceFed = false;
    }

    synchronized long acknowledged() {
        return acknowledged;
    }

    synchronized boolean isStopping() {
        return stopping;
    }

    synchronized boolean isDeviceFed() {
        return deviceFed;
    }

    synchronized LeaseStatus status() {
        return status;
    }

    synchronized LeaseWatchdogSettings settings() {
        return settings;
    }

    synchronized LeaseConfiguration configuration() {
        return configuration;
    }

    synchronized HeartbeatNetwork network() {
        return network;
    }

    synchronized Set<String> guarded() {
        Set<String> ids = new HashSet<>(resources.keySet());
        ids.removeAll(configuration.unguarded());
        return ids;
    }
}
