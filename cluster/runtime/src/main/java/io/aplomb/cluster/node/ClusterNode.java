package io.aplomb.cluster.node;

import io.aplomb.api.event.EventSink;
import io.aplomb.api.route.Route;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.path.PathFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * This machine's node of a running cluster, as used by the command implementations.
 *
 * <p>Thread-safe. Only {@link #stop} and {@link #detach} block. Futures complete on the node's
 * threads, so callbacks must not block. They fail with an {@link UnavailableException} if the
 * cluster cannot respond, within a few seconds unless the method states otherwise.
 */
public interface ClusterNode {

    /** Returns the name of this node. */
    String self();

    /** Returns the state last applied on this node, which may lag behind other nodes. */
    ClusterState state();

    /** Returns a state that includes every command accepted on any node before this call. */
    CompletableFuture<ClusterState> currentState();

    /**
     * Like {@link #currentState}, but the state may lack the commands of the last five seconds, and
     * the quorum may have been lost in that time. It appends nothing to the log of a working store.
     */
    default CompletableFuture<ClusterState> recentState() {
        return currentState();
    }

    /**
     * Submits a command to the cluster. The future completes once the command is applied on this
     * node.
     *
     * <p>If it completes exceptionally, the command may still have been committed.
     */
    CompletableFuture<Reply> submit(Command command);

    /**
     * Changes the cluster membership, updating the store's Raft group and the replicated membership
     * in an order that preserves quorum. The change is refused if a step would lose quorum or if
     * the membership no longer equals {@code known}.
     */
    CompletableFuture<Reply> changeMembership(Membership known, Membership wanted);

    /** Returns the receiver of this machine's timeline events. */
    default EventSink eventSink() {
        return EventSink.NONE;
    }

    /**
     * Makes this node probe its network paths, and take part in excluding the nodes whose paths are
     * faulty. Call it at most once.
     */
    default void supervisePaths(RequirementsSource requirements) {}

    /** Returns the nodes that are excluded because of their network paths, by name. */
    default Map<String, PathFault> excluded() {
        return Map.of();
    }

    /** Returns the current status of this node and of its links. */
    NodeView view();

    /** Returns {@link NodeView#leaseLeftMs}, without the cost of a whole view. */
    default long leaseLeftMs() {
        return view().leaseLeftMs();
    }

    /**
     * Waits until the leader has nothing left to do and no operation is pending, starting from a
     * state that includes everything accepted before this call. Completes with {@code true} then,
     * or with {@code false} on timeout.
     */
    CompletableFuture<Boolean> awaitIdle(Duration timeout);

    /** Runs one agent operation on this node for debugging, without involving the cluster. */
    CompletableFuture<AgentDebugResult> debug(AgentDebugRequest call);

    /**
     * Fences a node and records the result in the cluster state.
     *
     * @param action {@code off}, {@code reboot} or {@code on}
     */
    CompletableFuture<FencingRecord> fence(String target, String action, Duration timeout);

    /** Delivers all future events to a listener, in order, until the subscription is closed. */
    Subscription subscribe(Consumer<NodeEvent> listener);

    /**
     * Delivers the state to a listener once this node has caught up with the cluster, at once if it
     * already has, and after every later commit. Calls are in order and one at a time, usually on
     * the store's thread, so the listener must not block.
     */
    Subscription subscribeState(Consumer<ClusterState> listener);

    /**
     * Like {@link #subscribeState}, but delivers the routes of all resources, and only after the
     * commits that change them. Nothing is delivered until the cluster has had a route.
     */
    default Subscription subscribeRoutes(Consumer<List<Route>> listener) {
        AtomicLong delivered = new AtomicLong();
        return subscribeState(state -> {
            long epoch = state.routes().lastEpoch();
            if (delivered.getAndSet(epoch) != epoch) {
                listener.accept(state.routes().routes());
            }
        });
    }

    /**
     * Leaves the cluster. Requests a shutdown, so that resources move to other nodes first, and
     * then stops the node. Blocks.
     *
     * @param timeout the time after which the node stops regardless, stopping its remaining
     *     resources locally
     * @return whether the node left gracefully
     */
    boolean stop(Duration timeout);

    /**
     * Stops the node's components without leaving the cluster. The resources and the lease watchdog
     * keep running, and the next node on the same state directory adopts them. If none starts
     * within {@code daemon-timeout}, the watchdog stops them. Blocks.
     */
    void detach();

    /** Handle for an event subscription. */
    interface Subscription extends AutoCloseable {
        /** Cancels the subscription. An event that is being delivered may still arrive. */
        @Override
        void close();
    }

    /**
     * Thrown when the cluster cannot respond because it has no quorum or no leader, or on timeout.
     */
    final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** Creates an exception with a human-readable message. */
        public UnavailableException(String message) {
            super(message);
        }
    }
}
