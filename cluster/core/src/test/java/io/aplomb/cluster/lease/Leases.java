package io.aplomb.cluster.lease;

import static java.util.stream.Collectors.toMap;

import io.aplomb.cluster.lease.LeaseConfiguration.Session;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Configurations and heartbeats for the tests of node a, among nodes whose name is one letter. */
final class Leases {
    static final long MS = 1_000_000;

    /** A node is suspect after 1,200 ms, and an answer is overdue after 600 ms. */
    static final LeaseTiming TIMING = new LeaseTiming(100, 2_400, 3_000, 30_000);

    private Leases() {}

    /** Returns a configuration in which each voter has the same session. */
    static LeaseConfiguration configuration(String voters, long session) {
        return configuration(voters, new Session(session, 0), TIMING, LeaseExpiryPolicy.STOP);
    }

    /** Returns such a configuration in which the session of a is revoked. */
    static LeaseConfiguration revoked(String voters, long session) {
        return configuration(voters, new Session(session, 1), TIMING, LeaseExpiryPolicy.STOP);
    }

    static LeaseConfiguration configuration(
            String voters, Session own, LeaseTiming timing, LeaseExpiryPolicy policy) {
        Map<String, Session> sessions =
                Stream.of(voters.split(""))
                        .collect(
                                toMap(n -> n, n -> n.equals("a") ? own : new Session(own.id(), 0)));
        return new LeaseConfiguration(
                "id", own.id(), sessions.keySet(), sessions, timing, policy, Set.of());
    }

    static Heartbeat.Sender active(long session) {
        return new Heartbeat.Sender(session, LeasePhase.ACTIVE, false, Map.of());
    }

    /** Returns an immediate answer to a request, with a grant for the sender's session. */
    static Heartbeat answer(Heartbeat.Sender sender, long requestedMs) {
        Heartbeat.Grant grant = new Heartbeat.Grant(sender.session(), TIMING.leaseMs());
        return new Heartbeat(1, requestedMs * MS, requestedMs * MS, 100, false, sender, grant);
    }
}
