package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lease protocol that determines until when a node may run resources, so that a resource never runs
 * in two places.
 *
 * <p><b>Leases.</b> Every heartbeat requests a lease grant. A voter returns the grant in its next
 * heartbeat. The grant is bound to the requester's session and expires {@code leaseMs} after the
 * request was sent. A node holds its lease while it has unexpired grants from a majority of voters,
 * and otherwise stops its resources. The leader has no role in this, so its death ends no lease.
 *
 * <p><b>Takeover.</b> The revocation of a session is committed first. A voter that applies it stops
 * granting to the session and reports how long its last grant remains valid. Any two majorities
 * share a voter, so once a majority has reported, the lease expires no later than the longest
 * reported time ({@link LeaseRevocations}).
 *
 * <p>A voter that has just started does not know which grants its previous process issued, so it
 * assumes that every node has one. It issues none until it has a session itself, because only then
 * has it applied every revocation that it ever acknowledged.
 *
 * <p><b>Changing the lease time.</b> Each grant carries its own duration ({@link
 * LeaseHeartbeat#grantMs}), so nodes need not learn of a new lease time simultaneously. The
 * requester counts from its own request. The voter remembers, for each node, the latest expiry of
 * all grants it issued, whatever the lease time was. A shorter time therefore never hides an
 * outstanding longer grant, and a longer time is reported from its first grant on. To cover the
 * grants of a previous process, the caller stores the longest lease time on disk <em>before</em>
 * issuing a grant of that length. Both sides are thus correct at all times without a coordinated
 * switch.
 *
 * <p>See docs/internals/safety.md. Times are nanoseconds of one monotonic clock. Not thread-safe.
 */
public final class Leases {

    private final String self;
    private final long previousGrantsExpiryNs;
    private long leaseNs;
    private Set<String> voters = Set.of();

    /** The active, unrevoked sessions. */
    private Map<String, Long> sessions = Map.of();

    private final Map<String, ReceivedHeartbeat> lastReceived = new HashMap<>();

    /**
     * For each node, an upper bound on the expiry of this node's grants, counted from the arrival
     * of the request. Repeating a grant to a node that has stopped sending does not extend it.
     */
    private final Map<String, Long> issuedGrants = new HashMap<>();

    /** The expiry of each voter's grant for this node's current session. */
    private final Map<String, Long> receivedGrants = new HashMap<>();

    /** The last heartbeat of a peer, and its arrival time. */
    private record ReceivedHeartbeat(LeaseHeartbeat heartbeat, long atNs) {}

    /**
     * Creates the lease state of a new process.
     *
     * @param leaseMs the duration of this node's grants until {@link #update} changes it
     * @param previousLeaseMs the longest grant that this node's previous process may have issued
     * @param nowNs the start time of the process
     */
    public Leases(String self, int leaseMs, int previousLeaseMs, long nowNs) {
        this.self = self;
        this.leaseNs = leaseMs * NS_PER_MS;
        this.previousGrantsExpiryNs = nowNs + previousLeaseMs * NS_PER_MS;
    }

    /**
     * Applies a change of the replicated state.
     *
     * @param joined whether this process has or had a session
     * @param open the active, unrevoked sessions
     * @param leaseMs the duration of this node's future grants
     */
    public void update(Set<String> newVoters, boolean joined, Map<String, Long> open, int leaseMs) {
        leaseNs = leaseMs * NS_PER_MS;
        Map<String, Long> known = joined ? Map.copyOf(open) : Map.of();
        Long ownSession = known.get(self);
        if (ownSession == null || !ownSession.equals(sessions.get(self))) {
            receivedGrants.clear();
        }
        voters = Set.copyOf(newVoters);
        sessions = known;
    }

    /** Returns the lease fields of the next heartbeat to a peer, and records any grant in it. */
    public LeaseHeartbeat heartbeat(String peer, long nowNs) {
        long ownSession = sessions.getOrDefault(self, 0L);
        ReceivedHeartbeat request = lastReceived.get(peer);
        Long session = sessions.get(peer);
        if (!voters.contains(self)
                || session == null
                || request == null
                || request.heartbeat().session() != session) {
            return new LeaseHeartbeat(nowNs, ownSession, 0, 0, 0);
        }
        issuedGrants.merge(peer, request.atNs() + leaseNs, Math::max);
        int leaseMs = Math.toIntExact(leaseNs / NS_PER_MS);
        return new LeaseHeartbeat(
                nowNs, ownSession, request.heartbeat().sentNs(), leaseMs, session);
    }

    /** Processes a peer's heartbeat that arrived at or before {@code nowNs}. */
    public void received(String peer, LeaseHeartbeat heartbeat, long nowNs) {
        lastReceived.put(peer, new ReceivedHeartbeat(heartbeat, nowNs));
        Long ownSession = sessions.get(self);
        if (ownSession != null
                && heartbeat.grantNs() != 0
                && heartbeat.grantSession() == ownSession) {
            long until = heartbeat.grantNs() + heartbeat.grantMs() * NS_PER_MS;
            receivedGrants.merge(peer, until, Math::max);
        }
    }

    /** Returns the expiry of this node's lease; a past time if it holds none. */
    public long leaseUntilNs(long nowNs) {
        if (!sessions.containsKey(self)) {
            return nowNs - 1;
        }
        List<Long> ends = new ArrayList<>();
        for (String voter : voters) {
            Long end = receivedGrants.get(voter);
            if (voter.equals(self)) {
                end = issuedGrants.merge(self, nowNs + leaseNs, Math::max);
            }
            if (end != null) {
                ends.add(end);
            }
        }
        int majority = voters.size() / 2 + 1;
        if (ends.size() < majority) {
            return nowNs - 1;
        }
        ends.sort(Collections.reverseOrder());
        return ends.get(majority - 1);
    }

    /**
     * Returns how long this node's last grant to another remains valid after {@link #update}
     * revoked its session, in milliseconds. A negative value is the time since the grant expired.
     */
    public long remainingMs(String node, long nowNs) {
        long until =
                Math.max(
                        previousGrantsExpiryNs,
                        issuedGrants.getOrDefault(node, previousGrantsExpiryNs));
        return Math.ceilDiv(until - nowNs, NS_PER_MS);
    }
}
