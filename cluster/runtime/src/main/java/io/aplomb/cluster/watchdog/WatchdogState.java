package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import java.util.List;

/**
 * The state of which the daemon and the watchdog each have a copy, so that either can be replaced.
 * Immutable.
 *
 * @param resources the registered resources, in order of registration
 */
record WatchdogState(
        LeaseWatchdogSettings settings,
        LeaseConfiguration configuration,
        HeartbeatNetwork network,
        LeaseStatus.OwnLease lease,
        List<LeasedResource> resources) {

    static final LeaseStatus.OwnLease NO_LEASE =
            new LeaseStatus.OwnLease(0, LeasePhase.NONE, false, 0, "");

    WatchdogState {
        resources = List.copyOf(resources);
    }

    /** Returns the state of a node that has just booted, with a new secret. */
    static WatchdogState initial(String self) {
        return new WatchdogState(
                LeaseWatchdogSettings.DEFAULT,
                LeaseConfiguration.NONE,
                HeartbeatNetwork.create(self),
                NO_LEASE,
                List.of());
    }
}
