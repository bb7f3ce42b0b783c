package io.aplomb.cluster.watchdog;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.link.Peer;
import io.aplomb.cluster.path.PathProber;
import io.aplomb.cluster.path.PathReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Daemon-side handle of the lease watchdog, a separate process that exchanges heartbeats, maintains
 * this node's lease and stops its resources when the lease ends. The process outlives the daemon.
 * If it dies or hangs, it is replaced by one with the same state.
 *
 * <p>Thread-safe. Only the static methods and the methods that end the handle block.
 */
public final class LeaseWatchdog {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseWatchdog.class);

    /**
     * Time for a running process to answer a new daemon. It is long, because killing the process
     * loses the only copy of its state.
     */
    private static final long ATTACH_TIMEOUT_MS = 10_000;

    /** Time for an acknowledgement, which allows for the replacement of a hung process. */
    private static final long ACKNOWLEDGE_TIMEOUT_MS = 5_000;

    private final WatchdogLauncher launcher;
    private final WatchdogOutbox outbox;
    private final WatchdogSupervisor supervisor;
    private final ExecutorService reporter =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("lease-watchdog-reports").factory());

    /** Receiver of the watchdog's messages. */
    public interface Listener {
        /**
         * Receives a status on every change and several times a second, in order. Must not block.
         */
        void status(LeaseStatus status);

        /** Receives the reports in order. */
        void report(WatchdogReport report);
    }

    private record Running(
            WatchdogConnection connection, WatchdogMessage.Hello hello, WatchdogState state) {}

    private LeaseWatchdog(
            WatchdogLauncher launcher,
            WatchdogState state,
            IntSupplier previousLeaseMs,
            Listener listener) {
        this.launcher = launcher;
        this.outbox = new WatchdogOutbox(state, listener::status);
        this.supervisor =
                new WatchdogSupervisor(
                        launcher, outbox, previousLeaseMs, report -> forward(report, listener));
    }

    /**
     * Attaches to the watchdog of a state directory, or starts one in the namespaces of the calling
     * thread. A running watchdog keeps its state until a method of this class changes it.
     *
     * @param previousLeaseMs returns the longest grant that any process may have issued so far
     * @throws IOException if the process cannot be started
     */
    public static LeaseWatchdog open(
            Path directory,
            WatchdogProgram program,
            String self,
            IntSupplier previousLeaseMs,
            Listener listener)
            throws IOException {
        return open(
                new WatchdogLauncher(directory, WatchdogLauncher.THIS_BUILD, program),
                self,
                previousLeaseMs,
                listener);
    }

    static LeaseWatchdog open(
            WatchdogLauncher launcher, String self, IntSupplier previousLeaseMs, Listener listener)
            throws IOException {
        Optional<Running> running = find(launcher.directory(), launcher.program());
        if (running.isPresent() && !running.get().state().network().self().equals(self)) {
            running.get().connection().close();
            throw new IOException(
                    "the lease watchdog of node %s is still running in %s (process %d)"
                            .formatted(
                                    running.get().state().network().self(),
                                    launcher.directory(),
                                    running.get().hello().pid()));
        }
        WatchdogState state =
                running.map(Running::state).orElseGet(() -> WatchdogState.initial(self));
        LeaseWatchdog watchdog = new LeaseWatchdog(launcher, state, previousLeaseMs, listener);
        if (running.isPresent()) {
            watchdog.supervisor.start(running.get().connection(), running.get().hello());
            return watchdog;
        }
        Optional<WatchdogConnection> shared = findShared(launcher);
        if (shared.isPresent()) {
            watchdog.supervisor.start(shared.get());
        } else {
            watchdog.supervisor.start();
        }
        return watchdog;
    }

    /** Returns the process that runs the hosted service. No process may have a lease. */
    private static Optional<WatchdogConnection> findShared(WatchdogLauncher launcher)
            throws IOException {
        Optional<WatchdogConnection> found = Optional.empty();
        for (WatchdogConnection connection : WatchdogConnection.connectAll(launcher.directory())) {
            if (launcher.isShared(connection)) {
                found = Optional.of(connection);
            } else {
                connection.close();
            }
        }
        return found;
    }

    /** Returns the initialized watchdog of a directory, and kills those that are hung or unused. */
    private static Optional<Running> find(Path directory, WatchdogProgram program)
            throws IOException {
        Optional<Running> found = Optional.empty();
        for (WatchdogConnection connection : WatchdogConnection.connectAll(directory)) {
            Optional<WatchdogMessage.Hello> hello = connection.awaitHello(ATTACH_TIMEOUT_MS);
            Optional<WatchdogState> state = hello.flatMap(WatchdogMessage.Hello::state);
            if (state.isPresent() && found.isEmpty()) {
                found = Optional.of(new Running(connection, hello.orElseThrow(), state.get()));
            } else if (hello.isPresent()
                    && state.isEmpty()
                    && program.shared().test(connection.pid())) {
                connection.close();
            } else {
                LOG.warn(
                        "killing the lease watchdog {}, which is hung or unused", connection.pid());
                connection.kill();
            }
        }
        return found;
    }

    /**
     * Returns whether an earlier daemon has left a watchdog with a session. No node may be running
     * on the directory.
     */
    public static boolean hasSession(Path directory, WatchdogProgram program) throws IOException {
        Optional<Running> running = find(directory, program);
        running.ifPresent(found -> found.connection().close());
        return running.filter(found -> found.state().lease().session() != 0).isPresent();
    }

    private void forward(WatchdogReport report, Listener listener) {
        try {
            reporter.execute(() -> listener.report(report));
        } catch (RejectedExecutionException closed) {
            LOG.debug("dropping {}", report);
        }
    }

    /** Applies new settings, which also affect any stop in progress. */
    public void configure(LeaseWatchdogSettings settings) {
        outbox.configure(settings);
    }

    /** Configures the lease protocol. */
    public void configure(LeaseConfiguration configuration) {
        outbox.configure(configuration);
    }

    /** Returns the last configuration, which may be that of an earlier daemon. */
    public LeaseConfiguration configuration() {
        return outbox.configuration();
    }

    /** Sets the members, including this node. The keys of removed members are dropped. */
    public void setMembers(List<Peer> members) {
        outbox.changeNetwork(network -> network.withMembers(members));
    }

    /** Returns the last members, which may be those of an earlier daemon. */
    public List<Peer> members() {
        return outbox.network().members();
    }

    /** Returns the key with which a peer verifies this node's heartbeats. It is confidential. */
    public ByteString keyFor(Peer peer) {
        return outbox.network().keyFor(peer);
    }

    /** Sets the key that a peer has sent for its heartbeats. One of the wrong size is ignored. */
    public void setKey(Peer peer, ByteString key) {
        if (key.size() == HeartbeatNetwork.KEY_BYTES) {
            outbox.changeNetwork(network -> network.withKey(peer.id(), key));
        }
    }

    /**
     * Shows that the daemon can manage its resources. Call this ten times a second, or after each
     * status while the node {@linkplain #isAtRest is at rest}.
     *
     * @param leaderContact whether the daemon is in contact with a leader, or is the leader
     */
    public void keepalive(boolean leaderContact) {
        outbox.keepalive(leaderContact);
    }

    /** Returns whether the lease is undisturbed, and no resource is being started or stopped. */
    public boolean isAtRest() {
        return outbox.isAtRest();
    }

    /**
     * Registers a resource. Call this before starting the resource, and again when its stop steps
     * change.
     *
     * @return a future that completes once the watchdog knows the resource
     */
    public CompletableFuture<Void> register(LeasedResource resource) {
        return outbox.register(resource);
    }

    /** Unregisters a resource. Call this after the resource has stopped. */
    public void release(String id) {
        outbox.release(id);
    }

    /**
     * Names all resources that are being started or promoted. While one is named, the watchdog does
     * not announce that the resources are stopped.
     *
     * @return a future after which an operation may begin, if {@link #remainingNs} is positive then
     */
    public CompletableFuture<Void> setStarting(Set<String> ids) {
        return outbox.setStarting(ids);
    }

    /** Gives up the lease, and makes the watchdog stop all guarded resources. */
    public void surrender(String reason) {
        outbox.send(new WatchdogCommand.Surrender(reason));
    }

    /** Returns a future that completes once a status reflects all earlier calls. */
    public CompletableFuture<Void> acknowledgement() {
        return outbox.acknowledgement();
    }

    /**
     * Configures the probes of the network paths. Call this twice a second. It has no effect on a
     * process of another build.
     */
    public void probePaths(PathProber.Settings settings) {
        if (!supervisor.isOfOtherBuild()) {
            outbox.send(new WatchdogCommand.ProbePaths(settings));
        }
    }

    /** Returns the last {@linkplain PathProber#reports reports}; none while there is no process. */
    public Map<String, PathReport> paths() {
        return outbox.paths();
    }

    /** Sets the listener for changes of {@link #paths}, which must not block. */
    public void onPaths(Runnable listener) {
        outbox.onPaths(listener);
    }

    /** Returns the last status. */
    public LeaseStatus status() {
        return outbox.status();
    }

    /**
     * Returns how long operations may still begin according to the last status; 0 if they may not.
     */
    public long remainingNs() {
        LeaseStatus.OwnLease own = status().own();
        return own.phase() == LeasePhase.ACTIVE
                ? Math.max(0, own.untilNs() - BootClock.nowNs())
                : 0;
    }

    /** Returns whether the watchdog was stopping resources at the last status. */
    public boolean isStopping() {
        return outbox.isStopping();
    }

    /** Returns whether the watchdog feeds a watchdog device. */
    public boolean isDeviceFed() {
        return outbox.isDeviceFed();
    }

    /** Returns the IDs of the registered resources that are guarded. */
    public Set<String> guarded() {
        return outbox.guarded();
    }

    /** Returns the PID of the watchdog, or 0 while it is being started or replaced. */
    public int pid() {
        return supervisor.pid();
    }

    /** Disconnects, and leaves the watchdog and the resources running for the next daemon. */
    public void detach() {
        if (pid() != 0 || configuration().ownSession() != 0) {
            awaitAcknowledgement();
        }
        supervisor.stop().ifPresent(WatchdogConnection::close);
        end();
    }

    /**
     * Gives up the lease and waits for the watchdog to exit, or, if it runs a hosted service, to
     * disconnect. It first stops the guarded resources that are still registered. If that fails and
     * self-fencing is configured, it fences this machine.
     *
     * @return whether all guarded resources are stopped
     */
    public boolean shutDown() {
        if (!guarded().isEmpty()) {
            awaitAcknowledgement();
        }
        supervisor.stop().ifPresent(this::shutDown);
        end();
        return guarded().isEmpty();
    }

    private void shutDown(WatchdogConnection connection) {
        surrender("its daemon has stopped");
        outbox.ping();
        outbox.send(new WatchdogCommand.Shutdown());
        long timeoutMs = outbox.settings().stopMarginMs() + ACKNOWLEDGE_TIMEOUT_MS;
        if (!launcher.isShared(connection)) {
            connection.awaitExit(timeoutMs);
            connection.kill();
        } else if (connection.awaitEnd(timeoutMs)) {
            connection.close();
        } else {
            connection.kill();
        }
    }

    private void awaitAcknowledgement() {
        acknowledgement()
                .completeOnTimeout(null, ACKNOWLEDGE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> null)
                .join();
    }

    private void end() {
        outbox.disconnect();
        outbox.abandon();
        reporter.close();
    }
}
