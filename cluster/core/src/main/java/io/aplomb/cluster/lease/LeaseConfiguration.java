package io.aplomb.cluster.lease;

import java.util.Map;
import java.util.Set;

/**
 * The part of the replicated state that the watchdog process needs. A daemon sends it only after it
 * has joined, so it is never older than the one that an earlier daemon sent. Immutable.
 *
 * @param id identifies this configuration in {@link LeaseStatus#configurationId}
 * @param ownSession the session for which this node requests a lease; 0 for none
 * @param voters the names of the voters
 * @param sessions the active sessions, by node name
 * @param policy what happens to the resources when the lease expires
 * @param unguarded the unmanaged resources, which the watchdog never stops
 */
public record LeaseConfiguration(
        String id,
        long ownSession,
        Set<String> voters,
        Map<String, Session> sessions,
        LeaseTiming timing,
        LeaseExpiryPolicy policy,
        Set<String> unguarded) {
    /** The configuration of a watchdog whose daemon has not joined yet. */
    public static final LeaseConfiguration NONE =
            new LeaseConfiguration(
                    "",
                    0,
                    Set.of(),
                    Map.of(),
                    LeaseTiming.DEFAULT,
                    LeaseExpiryPolicy.STOP,
                    Set.of());

    /** Copies the collections. */
    public LeaseConfiguration {
        voters = Set.copyOf(voters);
        sessions = Map.copyOf(sessions);
        unguarded = Set.copyOf(unguarded);
    }

    /**
     * An active session of a node.
     *
     * @param id positive, and never used twice for one node
     * @param revocation 0 if the session may receive grants; otherwise the number of its current
     *     revocation, from 1
     */
    public record Session(long id, int revocation) {
        boolean isRevoked() {
            return revocation > 0;
        }
    }

    /** Returns a copy with another identifier. */
    public LeaseConfiguration withId(String newId) {
        return new LeaseConfiguration(
                newId, ownSession, voters, sessions, timing, policy, unguarded);
    }

    int majority() {
        return voters.size() / 2 + 1;
    }

    /** Returns whether a session is active and not revoked. */
    boolean mayGrant(String node, long session) {
        Session known = sessions.get(node);
        return known != null && known.id() == session && !known.isRevoked();
    }
}
