package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeaseTiming;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Lease configurations of a one-node cluster, with which tests control the lease. */
final class SoleVoter {
    static final String NAME = "node1";

    /** The tests send no keepalives, so the daemon's timeout must outlast them. */
    private static final int DAEMON_TIMEOUT_MS = 600_000;

    private SoleVoter() {}

    /** Returns a configuration under which the lease lasts indefinitely. */
    static LeaseConfiguration leased(
            LeaseExpiryPolicy policy, LeaseTiming timing, Set<String> unguarded) {
        return configuration(0, policy, timing, unguarded);
    }

    static LeaseConfiguration leased() {
        return leased(LeaseExpiryPolicy.STOP, timing(LeaseTiming.DEFAULT.leaseMs()), Set.of());
    }

    /** Returns the configurations after which the lease expires in the given time. */
    static List<LeaseConfiguration> expiring(
            int ms, LeaseExpiryPolicy policy, Set<String> unguarded) {
        LeaseTiming timing = timing(ms);
        return List.of(
                leased(policy, timing, unguarded), configuration(1, policy, timing, unguarded));
    }

    private static LeaseTiming timing(int leaseMs) {
        return new LeaseTiming(100, 2_400, leaseMs, DAEMON_TIMEOUT_MS);
    }

    private static LeaseConfiguration configuration(
            int revocation, LeaseExpiryPolicy policy, LeaseTiming timing, Set<String> unguarded) {
        return new LeaseConfiguration(
                UUID.randomUUID().toString(),
                1,
                Set.of(NAME),
                Map.of(NAME, new LeaseConfiguration.Session(1, revocation)),
                timing,
                policy,
                unguarded);
    }
}
