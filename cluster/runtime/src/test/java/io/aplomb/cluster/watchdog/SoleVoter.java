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

    private SoleVoter() {}

    /** Returns a configuration under which the lease lasts indefinitely. */
    static LeaseConfiguration leased(
            LeaseExpiryPolicy policy, LeaseTiming timing, Set<String> unguarded) {
        return configuration(0, policy, timing, unguarded);
    }

    static LeaseConfiguration leased() {
        return leased(LeaseExpiryPolicy.STOP, LeaseTiming.DEFAULT, Set.of());
    }

    /** Returns the configurations after which the lease expires in the given time. */
    static List<LeaseConfiguration> expiring(
            int ms, LeaseExpiryPolicy policy, Set<String> unguarded) {
        LeaseTiming timing = new LeaseTiming(100, 2_400, ms, 30_000);
        return List.of(
                leased(policy, timing, unguarded), configuration(1, policy, timing, unguarded));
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
