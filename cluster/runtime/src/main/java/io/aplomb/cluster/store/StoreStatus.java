package io.aplomb.cluster.store;

import java.util.List;
import java.util.Optional;

/**
 * Immutable snapshot of the status of a node's store.
 *
 * @param leader the leader, or empty if this node knows of none
 * @param commitIndex the last entry that this node knows to be committed
 * @param appliedIndex the last entry applied to its state machine
 * @param peers the other members as seen by the leader; empty on other nodes
 */
public record StoreStatus(
        Role role,
        long term,
        Optional<MemberId> leader,
        long commitIndex,
        long appliedIndex,
        Members members,
        List<Peer> peers) {

    public enum Role {
        /** The leader, accepting commands. */
        LEADER,
        /** Elected, but has not yet applied the entries committed in earlier terms. */
        LEADER_NOT_READY,
        FOLLOWER,
        /** Requesting votes. */
        CANDIDATE,
        /** Receives all entries but has no vote. */
        LISTENER,
        /** Not participating: closed, removed or failed. */
        STOPPED
    }

    /**
     * Another member as seen by the leader.
     *
     * @param lag the number of committed entries that it does not yet know to be committed
     * @param silentMs the time since its last response
     */
    public record Peer(MemberId id, long lag, long silentMs) {}
}
