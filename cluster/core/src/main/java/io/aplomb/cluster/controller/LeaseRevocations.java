package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the voters' acknowledgements of revoked sessions, from which the leader derives when a
 * lease has certainly expired. See {@link Leases}. Not thread-safe.
 */
final class LeaseRevocations {

    /** A time later than any real time. */
    static final long NEVER_NS = Long.MAX_VALUE;

    /** One revocation of one session. A session can be revoked, reinstated and revoked again. */
    private record Revocation(String node, long session, int number) {}

    /** For each revocation and acknowledging voter, when that voter's last grant expires. */
    private final Map<Revocation, Map<String, Long>> expiryByVoter = new HashMap<>();

    void record(String voter, NodeMessage.RevocationAck ack, long nowNs) {
        expiryByVoter
                .computeIfAbsent(
                        new Revocation(ack.node(), ack.session(), ack.revocation()),
                        _ -> new HashMap<>())
                .merge(voter, nowNs + ack.remainingMs() * NS_PER_MS, Math::max);
    }

    /**
     * Returns when the session's lease expires, or {@link #NEVER_NS} until a majority has
     * acknowledged the revocation.
     */
    long expiryNs(String node, NodeSession session, Set<String> voters) {
        Map<String, Long> all =
                expiryByVoter.getOrDefault(
                        new Revocation(node, session.number(), session.revocations()), Map.of());
        int count = 0;
        long last = Long.MIN_VALUE;
        for (Map.Entry<String, Long> each : all.entrySet()) {
            if (voters.contains(each.getKey())) {
                count++;
                last = Math.max(last, each.getValue());
            }
        }
        return count >= voters.size() / 2 + 1 ? last : NEVER_NS;
    }

    void clear() {
        expiryByVoter.clear();
    }
}
