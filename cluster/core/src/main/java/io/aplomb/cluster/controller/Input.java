package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeaseStatus;
import java.util.Map;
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

    /** The link to another node's daemon came up. */
    record PeerUp(String node) implements Input {}

    /** The link to another node's daemon failed. This says nothing about its resources. */
    record PeerDown(String node, Loss cause) implements Input {}

    /** A message arrived from another node. */
    record Received(String from, NodeMessage message) implements Input {}

    /** A local operation produced a result. */
    record Finished(OperationResult result) implements Input {}

    /** All local resources have stopped, as requested. */
    record AllStopped() implements Input {}

    /** The previous daemon left no record of its resources, so none of them is being monitored. */
    record AdoptionFailed() implements Input {}

    /** A fencing attempt finished. */
    record FencingFinished(FencingRecord fencing) implements Input {}

    /** An operator confirmed that a node is down. */
    record Confirmed(String node) implements Input {}

    /** The watchdog sent its status. It does so on every change, and several times a second. */
    record LeaseChanged(LeaseStatus status) implements Input {}

    /**
     * The list of the nodes that may not serve because of their network paths has changed.
     *
     * @param causes the reason for each, by node name
     */
    record Excluded(Map<String, String> causes) implements Input {}

    /** The operator requested a clean shutdown of this node. */
    record LeaveRequested() implements Input {}

    /** A timer tick. */
    record Tick() implements Input {}

    /** The way in which a link was lost. */
    enum Loss {
        /** The node's machine reported that the process died. */
        PROCESS_DEATH,
        /** The link timed out: the daemon is dead, hung or partitioned. */
        SILENCE,
        /** The node announced that it has left, and that its resources are stopped. */
        GOODBYE
    }
}
