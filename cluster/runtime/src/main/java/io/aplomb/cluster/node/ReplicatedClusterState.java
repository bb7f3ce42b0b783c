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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * This node's copy of the replicated cluster state. The store applies commands to it one at a time,
 * and any thread may read it.
 */
final class ReplicatedClusterState implements ReplicatedStateMachine {
    private final LogInterpreter interpreter;
    private final Consumer<Input> listener;
    private final AtomicLong index = new AtomicLong();
    private final CompletableFuture<Void> bootstrapped = new CompletableFuture<>();
    private volatile ClusterState state;

    /**
     * Creates the initial state.
     *
     * @param supported the cluster versions that this node supports
     * @param listener notified of every change, in order, on the store's thread; must not block
     */
    ReplicatedClusterState(
            Membership membership, VersionRange supported, Consumer<Input> listener) {
        this.interpreter = new LogInterpreter(supported);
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
        LogInterpreter.Outcome outcome = compatible(() -> interpreter.apply(state, bytes));
        setState(outcome.state());
        index.set(entry);
        CommandCodec.Entry decoded = outcome.entry();
        if (decoded != null) {
            listener.accept(
                    new Input.Applied(
                            decoded.command(), outcome.reply(), outcome.state(), decoded.atMs()));
        }
        return new Applied(CommandCodec.encode(outcome.reply()));
    }

    private static <T> T compatible(Supplier<T> step) {
        try {
            return step.get();
        } catch (IncompatibleVersionException incompatible) {
            throw new IncompatibleDataException(incompatible);
        }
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
        setState(compatible(() -> interpreter.restore(snapshot)));
        listener.accept(new Input.Restored(state));
    }
}
