package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.CommandCodec;
import io.aplomb.cluster.controller.IncompatibleVersionException;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.LogInterpreter;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.StateCodec;
import io.aplomb.cluster.controller.VersionRange;
import io.aplomb.cluster.store.ReplicatedStateMachine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of the replicated cluster state, which never goes backwards.
 *
 * <p>Every time the store is opened, it replays its log into a new {@link Replica}. The replayed
 * states are obsolete, so they are not published: the listener receives one {@link Input.Restored}
 * when the replica has caught up, and every command from then on. Until then, a node that has just
 * started uses its last snapshot.
 *
 * <p>Thread-safe.
 */
final class ReplicatedClusterState {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedClusterState.class);

    private final LogInterpreter interpreter;
    private final Consumer<Input> listener;
    private final ClusterState initial;
    private final CompletableFuture<Void> bootstrapped = new CompletableFuture<>();
    private final AtomicBoolean reconfigured = new AtomicBoolean();
    private final StateFeed feed = new StateFeed();
    private volatile ClusterState state;
    private volatile long index;

    /** The only replica that may publish its state. */
    private @Nullable Replica newest; // guarded by this

    /**
     * Creates the initial state.
     *
     * @param membership the last membership that this node has saved
     * @param supported the cluster versions that this node supports
     * @param listener notified of every change, in order, one at a time; must not block
     */
    ReplicatedClusterState(
            Membership membership, VersionRange supported, Consumer<Input> listener) {
        this.interpreter = new LogInterpreter(supported);
        this.listener = listener;
        this.initial = ClusterState.initial(membership);
        this.state = initial;
    }

    ClusterState state() {
        return state;
    }

    /** Returns the feed of the states that are not older than the start of this node. */
    StateFeed feed() {
        return feed;
    }

    /**
     * Returns a future that completes when this node learns that the cluster has had its first
     * leader. Commands committed before that have no effect ({@link Command.BecomeLeader}).
     */
    CompletableFuture<Void> bootstrapped() {
        return bootstrapped.copy();
    }

    /** Returns the index of the last applied command. */
    long index() {
        return index;
    }

    /** Returns whether the members or the configuration may have changed since the last call. */
    boolean takeReconfigured() {
        return reconfigured.getAndSet(false);
    }

    /** Returns the state machine for a store that is about to be opened or rebuilt. */
    synchronized Replica newReplica() {
        newest = new Replica();
        return newest;
    }

    private void publish(ClusterState next, long nextIndex, Input change) {
        state = next;
        index = Math.max(index, nextIndex);
        if (!(change instanceof Input.Applied applied)
                || applied.command() instanceof Command.ChangeMembership
                || applied.command() instanceof Command.ReplaceConfiguration
                || applied.command() instanceof Command.SetSecret) {
            reconfigured.set(true);
        }
        listener.accept(change);
        if (next.term() > 0) {
            bootstrapped.complete(null);
        }
    }

    /** The state machine of one opening of the store. */
    final class Replica implements ReplicatedStateMachine {
        private volatile ClusterState replicated = initial;
        private volatile boolean current;
        private long appliedIndex; // guarded by the outer object

        private Replica() {}

        /** Returns this replica's state, whether or not it is published. */
        ClusterState state() {
            return replicated;
        }

        /** Publishes the state. Call this when it contains everything committed before opening. */
        void caughtUp() {
            if (current) {
                return;
            }
            synchronized (ReplicatedClusterState.this) {
                if (!current && newest == this) {
                    publish(replicated, appliedIndex, new Input.Restored(replicated));
                    feed.publish(replicated);
                    current = true;
                    LOG.info("this node has caught up, at entry {}", appliedIndex);
                }
            }
        }

        @Override
        public Applied apply(long term, long entry, byte[] bytes) {
            LogInterpreter.Outcome outcome = compatible(() -> interpreter.apply(replicated, bytes));
            CommandCodec.Entry decoded = outcome.entry();
            synchronized (ReplicatedClusterState.this) {
                replicated = outcome.state();
                appliedIndex = entry;
                if (current && newest == this && decoded != null) {
                    publish(
                            replicated,
                            entry,
                            new Input.Applied(
                                    decoded.command(),
                                    outcome.reply(),
                                    replicated,
                                    decoded.atMs()));
                    feed.publish(replicated);
                }
            }
            return new Applied(CommandCodec.encode(outcome.reply()));
        }

        @Override
        public byte[] snapshot() {
            return StateCodec.encode(replicated);
        }

        @Override
        public void restore(byte[] snapshot) {
            ClusterState restored = compatible(() -> interpreter.restore(snapshot));
            synchronized (ReplicatedClusterState.this) {
                replicated = restored;
                // A snapshot with other members than the saved ones may be older than they are.
                boolean isFirst =
                        state.term() == 0 && restored.membership().equals(initial.membership());
                if (newest == this && (current || isFirst)) {
                    publish(restored, appliedIndex, new Input.Restored(restored));
                }
                if (newest == this && current) {
                    feed.publish(restored);
                }
            }
        }
    }

    private static <T> T compatible(Supplier<T> step) {
        try {
            return step.get();
        } catch (IncompatibleVersionException incompatible) {
            throw new ReplicatedStateMachine.IncompatibleDataException(incompatible);
        }
    }
}
