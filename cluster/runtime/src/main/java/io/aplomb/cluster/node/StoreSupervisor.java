package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.CommandCodec;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.node.ReplicatedClusterState.Replica;
import io.aplomb.cluster.store.MemberId;
import io.aplomb.cluster.store.Store;
import io.aplomb.cluster.store.StoreListener;
import io.aplomb.cluster.store.StoreStatus;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns this node's {@link Store}: opens it, reopens it after a failure, and rebuilds it when the
 * node continues alone. {@link StoreMonitor} decides when it is stuck.
 *
 * <p>Thread-safe. Only the constructor and {@link #close} block.
 */
final class StoreSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreSupervisor.class);

    private static final Duration FIRST_REOPEN_DELAY = Duration.ofMillis(250);

    /** Short enough that a repaired node is back before its watchdog stops the resources. */
    private static final Duration MAX_REOPEN_DELAY = Duration.ofSeconds(8);

    /** The time in which another node announces that it has lost its leader. */
    private static final Duration CONTACT_MARGIN = Duration.ofSeconds(1);

    /** How often a closing store is checked for progress. */
    private static final int SAMPLES_PER_TIMEOUT = 5;

    /** Limit for a store that makes progress but does not close: a minute by default. */
    private static final int MAX_CLOSE_SAMPLES = 12 * SAMPLES_PER_TIMEOUT;

    /** The node that uses the store. Methods are called on any thread, and must not block. */
    interface Owner {
        /** Passes an input to the controller. */
        void submit(Input input);

        /** Returns whether the daemon of another node responds. */
        boolean isReachable(String node);

        /** Returns whether a known fault of the network may keep this node from the leader. */
        default boolean isExcluded() {
            return false;
        }

        /** Reports that the store has failed, or that it works again. */
        void storeChanged(boolean working, String description);

        /** Reports that this node has lost or regained the quorum. */
        void quorumChanged(boolean present, String description);

        /** Reports that the other nodes have continued without this one. */
        void superseded(long generation);

        /** Ends the process, so that its service manager starts a new one. */
        void halt(Throwable reason);
    }

    private final LocalStore localStore;
    private final ReplicatedClusterState state;
    private final Owner owner;
    private final Duration timeout;
    private final StoreMonitor monitor;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Held while the store is replaced or closed, so that a stopped node cannot open a new one. */
    private final ReentrantLock replacing = new ReentrantLock();

    private volatile Opened opened;

    /** The membership at startup, or that of the generation that this node has started since. */
    private volatile Membership localMembership;

    /** Why the store is out of service, or empty. */
    private volatile String failure = "";

    /** Why the store must stay closed, or empty. */
    private volatile String refusal = "";

    private volatile boolean removed;
    private volatile boolean diskFailed;
    private volatile CompletableFuture<?> reserving = CompletableFuture.completedFuture(true);
    private boolean mustContinueAlone; // guarded by replacing

    private record Opened(Store store, Replica replica) {}

    /**
     * Opens the store. Call {@link #start} afterwards.
     *
     * @param membership the membership according to this machine's disk
     * @throws IOException if the store is damaged or its port is in use
     */
    StoreSupervisor(
            LocalStore localStore, Membership membership, ReplicatedClusterState state, Owner owner)
            throws IOException {
        this.localStore = localStore;
        this.localMembership = membership;
        this.state = state;
        this.owner = owner;
        this.timeout = localStore.timings().deadline();
        this.monitor = new StoreMonitor(timeout, owner);
        replacing.lock();
        try {
            this.opened = open();
        } catch (IOException failed) {
            if (isLockedByThisProcess(failed)) {
                owner.halt(new IllegalStateException("the former store is still open", failed));
            }
            throw failed;
        } finally {
            replacing.unlock();
        }
    }

    /**
     * Returns whether an earlier node of this process could not close the same store. The JDK then
     * throws this exception; Ratis itself throws it for the lock of another process.
     */
    private static boolean isLockedByThisProcess(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(OverlappingFileLockException.class::isInstance)
                .flatMap(each -> Arrays.stream(each.getStackTrace()).limit(1))
                .anyMatch(frame -> "java.base".equals(frame.getModuleName()));
    }

    private Opened open() throws IOException {
        Replica replica = state.newReplica();
        return new Opened(localStore.open(localMembership, replica, new Events(replica)), replica);
    }

    /** Starts the supervising thread. */
    void start() {
        Thread.ofPlatform().daemon().name("store-supervisor").start(this::supervise);
    }

    /**
     * Returns whether this node has reached a leader, and has applied that leader's whole log,
     * within the store's deadline (5 s). This is tried every 2 s, on voters and listeners alike.
     */
    boolean hasLeaderContact() {
        return !diskFailed && monitor.hasLeaderContact();
    }

    /**
     * Returns a limit for {@code daemon-timeout}, in milliseconds. A disk that has become read-only
     * does not recover, so the node waits only until the others have shown that they have a leader
     * without it. They report a contact for one timeout after it has ended.
     */
    int daemonTimeoutLimitMs() {
        return diskFailed
                ? Math.toIntExact(timeout.plus(CONTACT_MARGIN).toMillis())
                : Integer.MAX_VALUE;
    }

    /** Returns whether this node's store is out of service. */
    boolean hasFailed() {
        return !failure.isEmpty();
    }

    /** Returns a description of a failed store on this or another node, or the empty string. */
    String problem() {
        if (removed) {
            return "this node was removed from the cluster";
        }
        String local = failure;
        return local.isEmpty() ? monitor.remoteProblem() : local;
    }

    /** Returns the current store, which may be closed at any time. */
    Store store() {
        return opened.store();
    }

    StoreStatus status() {
        return store().status();
    }

    /** See {@link Store#onPeerDead}. */
    void onPeerDead(String node) {
        store().onPeerDead(node);
    }

    /** Returns a state that contains everything committed before this call. */
    CompletableFuture<ClusterState> currentState() {
        return stateAfter(Store::barrier);
    }

    private CompletableFuture<ClusterState> stateAfter(
            Function<Store, CompletableFuture<Void>> wait) {
        Opened now = opened;
        return wait.apply(now.store())
                .thenApply(_ -> {
                    now.replica().caughtUp();
                    return state.state();
                });
    }

    /** Commits a command. The future completes after this node has applied it. */
    CompletableFuture<Reply> submit(Command command) {
        return state.bootstrapped()
                // on timeout, let the store report why it has no leader
                .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenComposeAsync(_ -> commit(command), Thread::startVirtualThread)
                .thenCompose(reply ->
                        stateAfter(Store::ownCommandsApplied)
                                .thenApply(_ -> CommandCodec.decodeReply(reply)));
    }

    /** Commits a command, and reports a failure as {@link Input.NotCommitted}. */
    void submitLater(Command command) {
        var _ =
                commit(command)
                        .whenComplete((_, failed) -> {
                            if (failed != null) {
                                String reason = failed.toString();
                                // The command itself may contain passwords.
                                LOG.debug(
                                        "{} was not committed: {}",
                                        command.getClass().getSimpleName(),
                                        reason);
                                owner.submit(new Input.NotCommitted(command, reason));
                            }
                        });
    }

    private CompletableFuture<byte[]> commit(Command command) {
        return store().submit(CommandCodec.encode(command, System.currentTimeMillis()));
    }

    /**
     * Makes this node the only voter, because the other node of a two-node cluster is certainly
     * down. A failure is retried like any other failure to open the store.
     */
    void continueAlone(String reason) {
        Thread.ofVirtual()
                .start(() -> {
                    LOG.warn("this node continues alone: {}", reason);
                    reopen(true);
                });
    }

    private void supervise() {
        Duration reopenDelay = FIRST_REOPEN_DELAY;
        Duration pause = Duration.ZERO;
        while (isOpenAfter(pause) && !removed) {
            if (!failure.isEmpty()) {
                reopen(false);
            }
            if (failure.isEmpty()) {
                monitor.probe(stateAfter(Store::check), store()).ifPresent(this::fail);
            } else {
                monitor.outOfService(failure);
            }
            if (!failure.isEmpty()) {
                pause = reopenDelay;
                reopenDelay = min(reopenDelay.multipliedBy(2), MAX_REOPEN_DELAY);
            } else {
                pause = monitor.pause();
                reopenDelay = hasLeaderContact() ? FIRST_REOPEN_DELAY : reopenDelay;
                saveConfiguration();
                adjustReserve();
            }
        }
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private boolean isOpenAfter(Duration pause) {
        try {
            return !closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Takes a snapshot after a change, so that the next start knows it without a quorum.
     * Synchronized so that {@link #close} waits for a snapshot of the supervising thread.
     */
    private synchronized void saveConfiguration() {
        if (state.takeReconfigured()) {
            store().takeSnapshot();
        }
    }

    /** Uses another thread, because a disk that hangs must not stop the supervision. */
    private synchronized void adjustReserve() {
        if (closed.getCount() > 0 && reserving.isDone()) {
            reserving =
                    CompletableFuture.runAsync(
                            localStore::adjustReserve, Thread::startVirtualThread);
        }
    }

    /**
     * Closes the store for the rest of this node's life, so that it takes no part in the cluster.
     */
    void refuse(String reason) {
        refusal = reason;
        fail("it cannot be opened: " + reason);
    }

    private void fail(String reason) {
        failure = "the store on this node has failed: " + reason;
        monitor.reportFailure(failure);
    }

    private void reopen(boolean alone) {
        replacing.lock();
        try {
            mustContinueAlone |= alone;
            if (closed.getCount() == 0 || (!mustContinueAlone && failure.isEmpty())) {
                return;
            }
            if (!closeStore(store()::close)) {
                owner.halt(new IllegalStateException("the store is stuck and cannot be closed"));
                return;
            }
            if (!refusal.isEmpty()) {
                throw new IOException(refusal);
            }
            diskFailed = localStore.hasDiskFailed();
            localStore.checkWritable();
            if (mustContinueAlone) {
                localMembership = localStore.continueAlone(state.state().membership());
                mustContinueAlone = false;
            }
            failure = "";
            opened = open();
        } catch (IOException | RuntimeException failed) {
            fail("it cannot be opened: " + failed.getMessage());
        } finally {
            replacing.unlock();
        }
    }

    /**
     * Runs an action that closes the store, and returns whether it ended. It is given up when it
     * has waited at one place for two timeouts, so that an overloaded machine gets more time.
     */
    private boolean closeStore(Runnable closing) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Runnable task =
                () -> {
                    closing.run();
                    done.complete(true);
                };
        Thread thread = Thread.ofPlatform().daemon().name("store-close").start(task);
        StackTraceElement[] place = {};
        int unchanged = 0;
        for (int i = 0; i < MAX_CLOSE_SAMPLES && unchanged < 2 * SAMPLES_PER_TIMEOUT; i++) {
            long intervalMs = timeout.toMillis() / SAMPLES_PER_TIMEOUT;
            if (done.copy().completeOnTimeout(false, intervalMs, TimeUnit.MILLISECONDS).join()) {
                return true;
            }
            StackTraceElement[] previous = place;
            place = thread.getStackTrace();
            unchanged = Arrays.equals(previous, place) ? unchanged + 1 : 0;
        }
        LOG.error("closing the store hangs at {}", Arrays.toString(place));
        return false;
    }

    /** Transfers leadership if this node has it, and closes the store. */
    @Override
    public void close() {
        closed.countDown();
        replacing.lock();
        try {
            Store store = store();
            Runnable closing =
                    () -> {
                        store.handOverLeadership();
                        saveConfiguration();
                        reserving.handle((_, _) -> true).join();
                        store.close();
                    };
            closeStore(closing);
        } finally {
            replacing.unlock();
        }
    }

    /**
     * Commits a generation that this node has started. The others have no vote until they return.
     */
    private void commitGeneration() {
        // The new store may become the leader before it has been assigned.
        replacing.lock();
        try {
            if (state.state().membership().generation() < localMembership.generation()) {
                submitLater(new Command.ChangeMembership(null, localMembership));
            }
        } finally {
            replacing.unlock();
        }
    }

    /** Handles the events of one opening of the store. */
    private final class Events implements StoreListener {
        private final Replica replica;

        Events(Replica replica) {
            this.replica = replica;
        }

        @Override
        public void applied(long term, long index, byte[] command, byte[] reply) {
            // The replica reports these itself, in the same order.
        }

        @Override
        public void becameLeader(long term) {
            replica.caughtUp();
            owner.submit(new Input.Leads(term));
            Thread.ofVirtual().start(StoreSupervisor.this::commitGeneration);
        }

        @Override
        public void becameFollower(Optional<MemberId> leader, long term) {
            owner.submit(new Input.Follows(leader.map(MemberId::name).orElse(null), term));
        }

        @Override
        public void removed() {
            removed = true;
            LOG.warn("{}", problem());
        }

        @Override
        public void superseded(long generation) {
            owner.superseded(generation);
        }

        @Override
        public void failed(String reason) {
            fail(reason);
        }
    }
}
