package io.aplomb.cluster.lease;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A snapshot of the watchdog's protocol state, for its daemon. It is safe to act on an old
 * snapshot. Immutable.
 *
 * @param configurationId the {@link LeaseConfiguration#id} in effect
 * @param formerVoters whether the lease may still rest on voters of an earlier configuration
 * @param own the state of this node's lease
 * @param verdicts the nodes that a majority of voters does not hear, or that have announced the end
 *     of their lease
 * @param revocations the revoked sessions, to which this node issues no more grants, by node name
 * @param peers this node's own view of each peer
 */
public record LeaseStatus(
        String configurationId,
        boolean formerVoters,
        OwnLease own,
        Map<String, Suspicion> verdicts,
        Map<String, Revocation> revocations,
        Map<String, Peer> peers) {
    /** Copies the maps. */
    public LeaseStatus {
        verdicts = Map.copyOf(verdicts);
        revocations = Map.copyOf(revocations);
        peers = Map.copyOf(peers);
    }

    /**
     * This node's lease.
     *
     * @param session its session; 0 for none
     * @param held whether the lease was valid when the snapshot was taken
     * @param untilNs its expiry on the watchdog's clock; 0 if the session has never had a lease
     * @param reason why the phase is not {@link LeasePhase#ACTIVE} any more; otherwise empty
     */
    public record OwnLease(
            long session, LeasePhase phase, boolean held, long untilNs, String reason) {}

    /**
     * A revocation that this node has applied.
     *
     * @param number see {@link LeaseConfiguration.Session#revocation}
     * @param remainingMs how long this node's last grant to the session remains valid; a negative
     *     value is the time since it expired
     */
    public record Revocation(long session, int number, long remainingMs) {}

    /**
     * The heartbeats exchanged with one peer.
     *
     * @param heard whether it has answered within the silence timeout
     * @param silentMs the age of the latest heartbeat that it has answered; -1 if there is none
     * @param longestGapMs the highest value of {@code silentMs} at which an answer has arrived
     */
    public record Peer(boolean heard, long silentMs, long longestGapMs) {}

    /** Returns the names of the peers that are heard. */
    public Set<String> heard() {
        return peers.entrySet().stream()
                .filter(each -> each.getValue().heard())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether two snapshots differ in more than their times. */
    public boolean differsFrom(LeaseStatus other) {
        return !configurationId.equals(other.configurationId)
                || formerVoters != other.formerVoters
                || own.session() != other.own.session()
                || own.phase() != other.own.phase()
                || own.held() != other.own.held()
                || !verdicts.equals(other.verdicts)
                || !hearsSame(other);
    }

    private boolean hearsSame(LeaseStatus other) {
        for (Map.Entry<String, Peer> each : peers.entrySet()) {
            Peer same = other.peers.get(each.getKey());
            if (same == null || same.heard() != each.getValue().heard()) {
                return false;
            }
        }
        return peers.size() == other.peers.size();
    }
}
