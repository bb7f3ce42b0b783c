package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.CommandCodec;
import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.StateCodec;
import io.aplomb.cluster.controller.StateMachine;
import io.aplomb.cluster.store.ReplicatedStateMachine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of the replicated cluster state. The store applies commands to it one at a time,
 * and any thread may read it.
 */
final class ReplicatedClusterState implements ReplicatedStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedClusterState.class);

    private final Consumer<Input> listener;
    private final AtomicLong index = new AtomicLong();
    private final CompletableFuture<Void> bootstrapped = new CompletableFuture<>();
    private volatile ClusterState state;

    /**
     * Creates the initial state.
     *
     * @param listener notified of every change, in order, on the store's thread; must not block
     */
    ReplicatedClusterState(Membership membership, Consumer<Input> listener) {
        this.listener = listener;
        this.state = ClusterState.initial(membership);
    }

    ClusterState state() {
        return state;
    }

    /**
     * Returns a future that completes when this node learns that the cluster has had its first
     * leader. Commands committed before that have no effect ({@link Command.BecomeLeader}).
     */
    CompletableFuture<Void> bootstrapped() {
        return bootstrapped.copy();
    }

    /** Returns the index of the last applied log entry. */
    long index() {
        return index.get();
    }

    @Override
    public Applied apply(long term, long entry, byte[] bytes) {
        CommandCodec.Entry decoded;
        try {
            decoded = CommandCodec.decodeEntry(bytes);
        } catch (IllegalArgumentException unknown) {
            // Written by a newer version. Refuse it instead of guessing its meaning.
            LOG.error("unknown log entry: {}", unknown.getMessage());
            Reply refused = new Reply.Refused("unknown log entry: " + unknown.getMessage());
            return new Applied(CommandCodec.encode(refused));
        }
        StateMachine.Applied applied = StateMachine.apply(state, decoded.command(), decoded.atMs());
        setState(applied.state());
        index.set(entry);
        listener.accept(
                new Input.Applied(
                        decoded.command(), applied.reply(), applied.state(), decoded.atMs()));
        return new Applied(CommandCodec.encode(applied.reply()));
    }

    private void setState(ClusterState next) {
        state = next;
        if (next.term() > 0) {
            boolean _ = bootstrapped.complete(null);
        }
    }

    @Override
    public byte[] snapshot() {
        return StateCodec.encode(state);
    }

    @Override
    public void restore(byte[] snapshot) {
        setState(StateCodec.decode(snapshot));
        listener.accept(new Input.Restored(state));
    }
}
