package io.aplomb.cluster.controller;

import org.jspecify.annotations.Nullable;

/** An input to a node's controller. */
public sealed interface Input {

    /**
     * A committed command was applied locally. These inputs arrive in log order.
     *
     * @param submittedMs when it was submitted, in milliseconds since the epoch; 0 if unknown
     */
    record Applied(Command command, Reply reply, ClusterState state, long submittedMs)
            implements Input {}

    /** The whole state was loaded, at startup or from the leader's snapshot. */
    record Restored(ClusterState state) implements Input {}

    /** This node is the leader and has applied all commands committed before its term. */
    record Leads(long term) implements Input {}

    /** This node is a follower; the leader is null if unknown. */
    record Follows(@Nullable String leader, long term) implements Input {}

    /** A submitted command was not committed, or its outcome is unknown. */
    record NotCommitted(Command command, String reason) implements Input {}

    /** Another node became reachable. */
    record PeerUp(String node) implements Input {}

    /** Another node became unreachable. */
    record PeerDown(String node, Loss cause) implements Input {}

    /** A message arrived from another node. */
    record Received(String from, NodeMessage message) implements Input {}

    /** A local operation produced a result. */
    record Finished(OperationResult result) implements Input {}

    /** All local resources have stopped, as requested. */
    record AllStopped() implements Input {}

    /** A fencing attempt finished. */
    record FencingFinished(FencingRecord fencing) implements Input {}

    /** An operator confirmed that a node is down. */
    record Confirmed(String node) implements Input {}

    /** This node acquired a lease. */
    record LeaseHeld() implements Input {}

    /** This node's lease expired. */
    record LeaseExpired() implements Input {}

    /** The operator requested a clean shutdown of this node. */
    record LeaveRequested() implements Input {}

    /** A timer tick. */
    record Tick() implements Input {}

    /** The way in which a node was lost. */
    enum Loss {
        /** The node's machine reported that the process died. */
        PROCESS_DEATH,
        /** The node's heartbeats timed out: it is dead, hung or partitioned. */
        SILENCE,
        /** The node announced its shutdown. */
        GOODBYE
    }
}
