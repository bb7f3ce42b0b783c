package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.path.PathProber;
import java.util.Set;

/** A command from the daemon to the lease watchdog. */
sealed interface WatchdogCommand {

    /** The first command on a connection. The reply is {@link WatchdogMessage.Hello}. */
    record Attach(int daemonPid) implements WatchdogCommand {}

    /**
     * Gives a new process its state, and starts its heartbeats.
     *
     * @param previousLeaseMs the longest grant that an earlier process may have issued
     */
    record Initialize(WatchdogState state, int previousLeaseMs) implements WatchdogCommand {}

    /** Replaces the settings. */
    record Configure(LeaseWatchdogSettings settings) implements WatchdogCommand {}

    /** Replaces the configuration of the lease protocol. */
    record ConfigureLease(LeaseConfiguration configuration) implements WatchdogCommand {}

    /** Replaces the members and their keys. */
    record ConfigureNetwork(HeartbeatNetwork network) implements WatchdogCommand {}

    /** Registers a resource, or replaces its stop steps. */
    record Register(LeasedResource resource) implements WatchdogCommand {}

    /** Unregisters a resource. */
    record Release(String id) implements WatchdogCommand {}

    /** Names all resources that the daemon is starting or promoting. */
    record Starting(Set<String> ids) implements WatchdogCommand {
        public Starting {
            ids = Set.copyOf(ids);
        }
    }

    /** Shows that the daemon's control loop is running. */
    record Keepalive(boolean leaderContact) implements WatchdogCommand {}

    /** Requests a {@link WatchdogMessage.Status} with this number. */
    record Mark(long number) implements WatchdogCommand {}

    /** Gives up the lease, and stops all guarded resources regardless of the expiry policy. */
    record Surrender(String reason) implements WatchdogCommand {}

    /** Configures the probes of the network paths, and requests {@link WatchdogMessage.Paths}. */
    record ProbePaths(PathProber.Settings settings) implements WatchdogCommand {}

    /** Makes the watchdog exit once it has finished the stops in progress. */
    record Shutdown() implements WatchdogCommand {}
}
