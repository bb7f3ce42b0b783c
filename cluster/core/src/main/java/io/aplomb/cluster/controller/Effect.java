package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import java.util.Map;
import java.util.Set;

/**
 * An action that the controller asks its caller to perform. Effects must be performed in order, and
 * none may be skipped.
 */
public sealed interface Effect {

    /**
     * Submits a command to the log. If it is not committed, the caller sends {@link
     * Input.NotCommitted}.
     */
    record Submit(Command command) implements Effect {}

    /** Sends a message to another node. */
    record Send(String to, NodeMessage message) implements Effect {}

    /** Executes an operation on this node. */
    record Execute(OperationRequest request) implements Effect {}

    /** Removes a resource from the executor and cancels its recurring operations. */
    record Forget(String resource) implements Effect {}

    /**
     * Stops all local resources and blocks starts until {@link Input.AllStopped}. Used when this
     * node may no longer run resources; the lease watchdog enforces it if necessary.
     */
    record StopEverything(String reason) implements Effect {}

    /** Fences a node with a device. The caller replies with {@link Input.FencingFinished}. */
    record Fence(String target, String action, long timeoutMs, long delayMs) implements Effect {}

    /**
     * Calls {@link Leases#update} immediately, before any later effect, then sends a heartbeat to
     * every peer.
     *
     * @param open the active, unrevoked sessions, with numbers that are unique across generations
     * @param leaseMs the duration of this node's future grants
     */
    record UpdateLeases(Set<String> voters, boolean joined, Map<String, Long> open, int leaseMs)
            implements Effect {
        public UpdateLeases {
            voters = Set.copyOf(voters);
            open = Map.copyOf(open);
        }
    }

    /**
     * Queries {@link Leases#remainingMs}, after all preceding updates, and sends it to the leader
     * as {@link NodeMessage.RevocationAck}.
     */
    record ReportRevocation(String to, String node, long session, int revocation)
            implements Effect {}

    /** Sets what the lease watchdog does when the lease expires. */
    record SetLeaseExpiryPolicy(LeaseExpiryPolicy policy) implements Effect {}

    /**
     * Recreates the voter group with this node alone, because the other of two nodes is certainly
     * down or the operator requires it.
     */
    record ContinueAlone(String reason) implements Effect {}

    /**
     * The other nodes continued without this one: stops all local resources, wipes the local data
     * and joins their generation.
     */
    record RejoinGeneration(long generation) implements Effect {}

    /** This node has left the cluster cleanly, and its process may exit. */
    record Left() implements Effect {}

    /** Reports an event to operators. */
    record Report(ClusterEvent event) implements Effect {}
}
