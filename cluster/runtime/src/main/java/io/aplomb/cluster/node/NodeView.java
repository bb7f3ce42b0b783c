package io.aplomb.cluster.node;

import java.util.List;
import java.util.Optional;

/**
 * Immutable snapshot of a node's local view of the cluster. Times are in milliseconds.
 *
 * @param self the node's name
 * @param leader the leader as far as this node knows, or empty if there is none
 * @param term the leader's term
 * @param appliedIndex the index of the last log entry applied on this node
 * @param lackOfQuorum the reason why there is no quorum, or empty if there is one
 * @param leaseLeftMs how long this node may keep running resources without a lease renewal; 0 if it
 *     may not run any
 * @param silenceLimitMs the time without an answer to its heartbeats after which a node is not
 *     heard
 * @param busy one line per pending operation on the leader; empty on other nodes
 * @param members all cluster members, including this node
 * @param events the recent events, oldest first
 */
public record NodeView(
        String self,
        String leader,
        long term,
        long appliedIndex,
        Optional<String> lackOfQuorum,
        long leaseLeftMs,
        long silenceLimitMs,
        List<String> busy,
        List<MemberView> members,
        List<NodeEvent> events) {

    /** Maximum number of events kept. */
    public static final int MAX_EVENTS = 200;

    /** Makes immutable copies. */
    public NodeView {
        busy = List.copyOf(busy);
        members = List.copyOf(members);
        events = List.copyOf(events);
    }

    /** Returns whether a majority of the voters is available. */
    public boolean hasQuorum() {
        return lackOfQuorum.isEmpty();
    }

    /**
     * A member as seen from this node.
     *
     * @param reachable whether a TCP link to its daemon is up; always true for this node
     * @param heard whether its watchdog answers heartbeats; always true for this node
     * @param silentMs the age of the latest heartbeat that it has answered, or -1 if there is none
     * @param longestGapMs the highest value of {@code silentMs} at which an answer has arrived
     * @param leaseLeftMs the remaining duration of its lease, which only the leader knows, or -1 if
     *     unknown
     * @param links one link per network, in the order of the member's addresses; empty for this
     *     node
     */
    public record MemberView(
            String name,
            boolean reachable,
            boolean heard,
            long silentMs,
            long longestGapMs,
            long leaseLeftMs,
            List<LinkView> links) {
        /** Makes an immutable copy. */
        public MemberView {
            links = List.copyOf(links);
        }
    }

    /**
     * A link to another node.
     *
     * @param network the network number, starting at 0
     * @param address the remote address
     * @param roundTripUs the latest round-trip estimate in microseconds, or -1 before the first
     *     measurement
     * @param silentMs the time since anything was received
     */
    public record LinkView(
            int network, String address, boolean up, long roundTripUs, long silentMs) {}
}
