package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.Heartbeat;
import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseKeeper;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.link.Peer;
import io.aplomb.cluster.path.PathProbe;
import io.aplomb.cluster.path.PathProber;
import io.aplomb.cluster.path.PathReport;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.Selector;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Runs the {@link LeaseKeeper} and the {@link PathProber} of the watchdog process. A dedicated
 * thread sends and receives the heartbeats, so that stopping resources never delays them.
 *
 * <p>Thread-safe. The clock is read under the lock, so the keeper's time never decreases.
 */
final class HeartbeatService implements Closeable {

    /**
     * Pause after a flood of datagrams, so that a real-time thread does not occupy a processor, and
     * after sending, so that the heartbeats that the peers send at the same time are read together.
     */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** A smaller change of the wall clock's offset is an error of the measurement. */
    private static final long MIN_REALIGNMENT_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long NS_PER_MS = 1_000_000;

    private final Selector selector;
    private final HeartbeatSockets sockets;
    private final AddressResolution resolution = new AddressResolution();
    private final LeaseKeeper keeper;
    private final PathProber prober;
    private final Runnable onChange;
    private final List<HeartbeatCodec.Content> arrived = new ArrayList<>();
    private HeartbeatNetwork network;
    private HeartbeatCodec codec;
    private LeaseConfiguration configuration;

    /** The status with which later ones are compared to detect a change. */
    private LeaseStatus observed;

    private Map<String, PathReport> paths = Map.of();
    private long wallOffsetNs;
    private boolean paused;
    private boolean closed;

    /**
     * A consistent view of the protocol.
     *
     * @param finished see {@link LeaseKeeper#isFinished}
     */
    record Snapshot(
            LeaseStatus status, LeaseConfiguration configuration, boolean finished, long nowNs) {}

    /**
     * Creates a service that continues the lease of a state.
     *
     * @param onChange called on the heartbeat thread when the status changes in more than its times
     */
    HeartbeatService(WatchdogState state, int previousLeaseMs, Runnable onChange)
            throws IOException {
        this.selector = Selector.open();
        this.sockets = new HeartbeatSockets(selector);
        this.onChange = onChange;
        this.network = state.network();
        this.codec = new HeartbeatCodec(network);
        this.configuration = state.configuration();
        long nowNs = BootClock.nowNs();
        // The start time is unique on this machine, and the process ID covers a reboot.
        long incarnation = nowNs ^ (ProcessHandle.current().pid() << 40);
        this.keeper = new LeaseKeeper(network.self(), incarnation, previousLeaseMs, nowNs);
        this.prober = new PathProber(network.self(), incarnation);
        keeper.configure(configuration, nowNs);
        keeper.restore(state.lease(), nowNs);
        this.observed = keeper.status(nowNs);
        applyMembers();
    }

    void start() {
        resolution.start();
        ProcessHardening.realTimeThreads("heartbeats").newThread(this::run).start();
    }

    synchronized HeartbeatNetwork network() {
        return network;
    }

    synchronized void configure(HeartbeatNetwork next) {
        network = next;
        codec = new HeartbeatCodec(next);
        applyMembers();
        selector.wakeup();
    }

    private void applyMembers() {
        sockets.update(network);
        Set<String> names = network.peers().stream().map(Peer::name).collect(Collectors.toSet());
        keeper.setPeers(names);
        prober.setPeers(names);
    }

    synchronized void configure(LeaseConfiguration next) {
        configuration = next;
        keeper.configure(next, BootClock.nowNs());
        selector.wakeup();
    }

    synchronized void configure(PathProber.Settings settings) {
        long nowMs = BootClock.nowNs() / NS_PER_MS;
        prober.configure(settings, nowMs);
        if (prober.dueMs(nowMs) <= nowMs) {
            selector.wakeup();
        }
    }

    /** Returns the reports on the paths, as of the last exchange. */
    synchronized Map<String, PathReport> paths() {
        return paths;
    }

    synchronized void keepalive(boolean leaderContact) {
        keeper.keepalive(leaderContact, BootClock.nowNs());
    }

    synchronized void surrender(String reason) {
        keeper.surrender(reason, BootClock.nowNs());
        selector.wakeup();
    }

    synchronized void stopFinished(boolean complete) {
        keeper.stopFinished(complete, BootClock.nowNs());
        selector.wakeup();
    }

    synchronized Snapshot snapshot() {
        long nowNs = BootClock.nowNs();
        observed = keeper.status(nowNs);
        return new Snapshot(observed, configuration, keeper.isFinished(nowNs), nowNs);
    }

    private void run() {
        try {
            for (long waitNs = exchange(); waitNs != Long.MAX_VALUE; waitNs = exchange()) {
                if (waitNs < 0) {
                    LockSupport.parkNanos(PAUSE_NS);
                } else {
                    selector.select(_ -> {}, Math.max(1, Math.ceilDiv(waitNs, NS_PER_MS)));
                }
            }
        } catch (ClosedSelectorException stopped) {
            // The service was closed.
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Processes the datagrams that have arrived, and sends the heartbeats that are due.
     *
     * @return the time until the next call, a negative value if a short pause is due, or {@link
     *     Long#MAX_VALUE} once the service is closed
     */
    synchronized long exchange() {
        if (closed) {
            return Long.MAX_VALUE;
        }
        boolean drained = sockets.receive(this::receive);
        // Read once, because it is a costly call. It must not precede the arrival of a heartbeat.
        long nowNs = BootClock.nowNs();
        long nowMs = nowNs / NS_PER_MS;
        for (HeartbeatCodec.Content content : arrived) {
            switch (content) {
                case HeartbeatCodec.Received(String sender, Heartbeat heartbeat) ->
                        keeper.receive(sender, heartbeat, nowNs);
                case HeartbeatCodec.Probed(String sender, PathProbe probe) ->
                        prober.receive(sender, probe, nowMs);
            }
        }
        arrived.clear();
        sockets.bindMissing(nowNs);
        List<LeaseKeeper.Outgoing> due = keeper.poll(nowNs);
        for (LeaseKeeper.Outgoing each : due) {
            sockets.send(each.peer(), codec.encode(each.peer(), each.heartbeat()));
        }
        for (PathProber.Outgoing each : prober.poll(nowMs)) {
            sockets.sendOnFirstNetwork(each.peer(), codec.encode(each.peer(), each.probe()));
        }
        if (!due.isEmpty() && !paused) {
            paused = true;
            alignWithWallClock();
            return -1;
        }
        paused = false;
        LeaseStatus status = keeper.status(nowNs);
        resolution.update(network, status, configuration.timing());
        Map<String, PathReport> reports = prober.reports(nowMs);
        if (status.differsFrom(observed) || !reports.equals(paths)) {
            paths = reports;
            observed = status;
            onChange.run();
        }
        long dueNs =
                Math.min(keeper.dueNs(nowNs), TimeUnit.MILLISECONDS.toNanos(prober.dueMs(nowMs)));
        return drained ? Math.max(0, dueNs - nowNs) : -1;
    }

    private void alignWithWallClock() {
        long offsetNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - BootClock.nowNs();
        if (Math.abs(offsetNs - wallOffsetNs) > MIN_REALIGNMENT_NS) {
            wallOffsetNs = offsetNs;
            keeper.align(offsetNs);
            prober.align(offsetNs / NS_PER_MS);
        }
    }

    /** Keeps an authentic datagram for {@link #exchange}. */
    synchronized void receive(ByteBuffer datagram) {
        codec.decode(datagram).ifPresent(arrived::add);
    }

    /** Announces the final phase to the peers, and stops the thread. */
    @Override
    public synchronized void close() throws IOException {
        exchange();
        closed = true;
        resolution.close();
        sockets.close();
        selector.close();
    }
}
