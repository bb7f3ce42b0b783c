package io.aplomb.cluster.lease;

import java.util.Map;

/**
 * A datagram from one node's watchdog to another's. It requests a lease grant, and answers the
 * latest request of the receiver. It may be lost, duplicated or reordered. Immutable.
 *
 * @param incarnation identifies the sending process
 * @param sentNs the send time on the sender's clock
 * @param echoNs the {@code sentNs} of the latest heartbeat from the receiver; 0 for none
 * @param intervalMs the sender's configured heartbeat interval
 * @param urgent whether the receiver should answer immediately
 * @param sender the sender's state
 * @param grant the grant for the request at {@code echoNs}, or {@link Grant#NONE}
 */
public record Heartbeat(
        long incarnation,
        long sentNs,
        long echoNs,
        int intervalMs,
        boolean urgent,
        Sender sender,
        Grant grant) {
    /**
     * The state that a node announces to all peers.
     *
     * @param session its session; 0 for none
     * @param leaderContact whether its daemon is in contact with a leader
     * @param suspicions its own observations, by node name; nodes that answer are absent
     */
    public record Sender(
            long session,
            LeasePhase phase,
            boolean leaderContact,
            Map<String, Suspicion> suspicions) {
        /** Copies the map. */
        public Sender {
            suspicions = Map.copyOf(suspicions);
        }
    }

    /**
     * A lease grant.
     *
     * @param session the receiver's session that it is for
     * @param durationMs how long it is valid, counted from the request
     */
    public record Grant(long session, int durationMs) {
        /** The absence of a grant. */
        public static final Grant NONE = new Grant(0, 0);
    }
}
