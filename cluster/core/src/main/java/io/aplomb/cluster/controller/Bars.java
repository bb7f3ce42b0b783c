package io.aplomb.cluster.controller;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Tracks the voters' acknowledgements of revoked sessions, from which the leader derives when a lease has certainly expired. See {@link Leases}. Not thread-safe. */
final class Bars {
    private static final long MILLISECOND_NS = 1_000_000;

    /** A time later than any real time. */
    static final long NEVER_NS = Long.MAX_VALUE;

    /** One revocation of one session. A session can be revoked, reinstated and revoked again. */
    private record Bar(String node, long session, int number) {}

    /** For each revocation and acknowledging voter, when that voter's last grant expires. */
    private final Map<Bar, Map<String, Long>> told = new HashMap<>();

    void tell(String voter, Message.Barred barred, long nowNs) {
        told.computeIfAbsent(
                        new Bar(barred.node(), barred.session(), barred.bar()),
                        _ -> new HashMap<>())
                .merge(voter, nowNs + barred.remainingMs() * MILLISECOND_NS, Math::max);
    }

    /** Returns when the session's lease expires, or {@link #NEVER_NS} until a majority has acknowledged the revocation. */
    long overNs(String node, NodeSession session, Set<String> voters) {
        Map<String, Long> all =
                told.getOrDefault(new Bar(node, session.number(), session.bars()), Map.of());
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
        told.clear();
    }
}
