package io.aplomb.cluster.lease;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The lease grants that a node has issued and received.
 *
 * <p><b>Leases.</b> Every heartbeat requests a grant, which the peer returns in its next heartbeat.
 * The grant is bound to the requester's session and expires its duration after the request was
 * sent. A node holds its lease while it has unexpired grants from a majority of voters. The leader
 * has no role in this, so its death ends no lease. Nodes without a vote issue grants too, which
 * count from the moment that they become voters.
 *
 * <p><b>Takeover.</b> The revocation of a session is committed first. A voter that applies it stops
 * granting to the session and reports how long its last grant remains valid. Once every majority
 * contains a voter that has reported, the lease expires no later than the longest reported time.
 *
 * <p><b>Changing the voters.</b> A majority of the former voters remains sufficient until the
 * current ones grant a lease that is as long. Adding a voter that has not started yet therefore
 * does not end a lease. The leader allows for this until the node confirms the change.
 *
 * <p><b>Restarts.</b> A process that has just started does not know which grants its predecessor
 * issued, so it assumes that every node has one of the longest duration ever used. The caller
 * stores that duration on disk before it configures a longer one.
 *
 * <p><b>Changing the lease time.</b> Each grant carries its own duration, and the voter remembers
 * the latest expiry of all grants that it has issued. Nodes therefore need not learn of a new lease
 * time simultaneously.
 *
 * <p>Not thread-safe.
 */
final class Grants {
    /** The expiry of a node's grant to itself, which it can withdraw without a message. */
    private static final long UNLIMITED_NS = Long.MAX_VALUE / 2;

    private final String self;
    private final long previousExpiryNs;

    /** For each node, an upper bound on the expiry of this node's grants to it. */
    private final Map<String, Long> issued = new HashMap<>();

    /** The expiry of each node's grant for this node's current session. */
    private final Map<String, Long> received = new HashMap<>();

    private final Set<Set<String>> formerVoters = new HashSet<>();

    private LeaseConfiguration configuration = LeaseConfiguration.NONE;

    /**
     * Creates the grants of a new process.
     *
     * @param previousLeaseMs the longest grant that an earlier process may have issued
     */
    Grants(String self, int previousLeaseMs, long nowNs) {
        this.self = self;
        this.previousExpiryNs = nowNs + previousLeaseMs * NS_PER_MS;
    }

    void configure(LeaseConfiguration next, long nowNs) {
        // The grant was valid until now, even if the lease was not: the voters may have changed.
        long untilNs = Math.clamp(leaseUntilNs(), nowNs, nowNs + configuration.timing().leaseNs());
        boolean wasGranted = grantsToSelf();
        boolean sameSession = next.ownSession() == configuration.ownSession();
        if (!sameSession) {
            received.clear();
            formerVoters.clear();
        } else if (!next.voters().equals(configuration.voters()) && leaseUntilNs() > nowNs) {
            formerVoters.add(configuration.voters());
        }
        configuration = next;
        if (grantsToSelf()) {
            received.put(self, UNLIMITED_NS);
        } else if (wasGranted && sameSession) {
            // Keep the rest of the lease, so that a revocation that is undone has no effect.
            received.put(self, untilNs);
            issued.merge(self, untilNs, Math::max);
        }
        retireVoters(nowNs);
    }

    private boolean grantsToSelf() {
        return configuration.mayGrant(self, configuration.ownSession());
    }

    /**
     * Returns the grant for a peer's request, and records it. Repeating a grant does not extend it.
     *
     * @param arrivedNs when the request arrived
     */
    Heartbeat.Grant issue(String peer, long session, long arrivedNs) {
        if (!configuration.mayGrant(peer, session)) {
            return Heartbeat.Grant.NONE;
        }
        issued.merge(peer, arrivedNs + configuration.timing().leaseNs(), Math::max);
        return new Heartbeat.Grant(session, configuration.timing().leaseMs());
    }

    /**
     * Records a grant from a peer.
     *
     * @param requestedNs when this node sent the request
     */
    void receive(String peer, Heartbeat.Grant grant, long requestedNs, long nowNs) {
        if (grant.session() != 0 && grant.session() == configuration.ownSession()) {
            received.merge(peer, requestedNs + grant.durationMs() * NS_PER_MS, Math::max);
            retireVoters(nowNs);
        }
    }

    private void retireVoters(long nowNs) {
        if (!formerVoters.isEmpty()) {
            long currentNs = majorityUntilNs(configuration.voters());
            // A fresh grant is as old as a round trip, and a former sole voter's lease has no end.
            LeaseTiming timing = configuration.timing();
            long renewedNs = nowNs + timing.leaseNs() - timing.suspicionNs() / 2;
            formerVoters.removeIf(
                    voters -> currentNs >= Math.min(renewedNs, majorityUntilNs(voters)));
        }
    }

    boolean usesFormerVoters() {
        return !formerVoters.isEmpty();
    }

    /** Returns the expiry of this node's lease, or 0 if a majority has never granted one. */
    long leaseUntilNs() {
        long untilNs = majorityUntilNs(configuration.voters());
        for (Set<String> voters : formerVoters) {
            untilNs = Math.max(untilNs, majorityUntilNs(voters));
        }
        return untilNs;
    }

    private long majorityUntilNs(Set<String> voters) {
        long[] expiries = new long[voters.size()];
        int count = 0;
        for (String voter : voters) {
            expiries[count++] = received.getOrDefault(voter, 0L);
        }
        Arrays.sort(expiries);
        return count == 0 ? 0 : expiries[count - (count / 2 + 1)];
    }

    /**
     * Returns how long this node's last grant to a node remains valid, in milliseconds. A negative
     * value is the time since it expired.
     */
    long remainingMs(String node, long nowNs) {
        long untilNs = Math.max(previousExpiryNs, issued.getOrDefault(node, previousExpiryNs));
        return Math.ceilDiv(untilNs - nowNs, NS_PER_MS);
    }
}
