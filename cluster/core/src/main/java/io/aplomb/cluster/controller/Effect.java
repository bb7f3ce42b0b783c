package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseConfiguration;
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

    /** Takes over the resources and recurring operations of the previous daemon. */
    record AdoptResources() implements Effect {}

    /**
     * Stops all local resources and blocks starts until {@link Input.AllStopped}. Used when this
     * node may no longer run resources; the watchdog enforces it if necessary.
     *
     * @param except the unmanaged resources, which must be left alone
     */
    record StopEverything(String reason, Set<String> except) implements Effect {}

    /** Fences a node with a device. The caller replies with {@link Input.FencingFinished}. */
    record Fence(String target, String action, long timeoutMs, long delayMs) implements Effect {}

    /** Sends a new configuration to the watchdog. */
    record ConfigureLease(LeaseConfiguration configuration) implements Effect {}

    /**
     * Starts an election without waiting for Raft's timeout: a majority does not hear the leader.
     */
    record LeaderSuspected(String node) implements Effect {}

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
    record Report(ClusterEvent event) implements Effect {
        /** Returns a report that concerns no particular resource. */
        static Report of(ClusterEvent.Kind kind, String node, String text, Now now) {
            return new Report(
                    new ClusterEvent(kind, now.wallMs(), now.monotonicNs(), node, "", text));
        }
    }
}
