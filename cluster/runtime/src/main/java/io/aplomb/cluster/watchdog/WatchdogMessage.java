package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.path.PathReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A message from the lease watchdog to the daemon. */
sealed interface WatchdogMessage {

    /**
     * The reply to {@link WatchdogCommand.Attach}.
     *
     * @param build identifies the program that started the process
     * @param notes the protections that the system denied, or empty if there are none
     * @param state empty if the process has not been initialized
     */
    record Hello(int pid, String build, String notes, Optional<WatchdogState> state)
            implements WatchdogMessage {}

    /**
     * The current state, sent when it changes and in reply to a mark. It supersedes all earlier
     * ones.
     *
     * @param mark the last mark processed on this connection
     * @param stopping whether a stop round is in progress
     * @param registered the IDs of the registered resources
     * @param deviceFed whether a watchdog device is open
     */
    record Status(
            LeaseStatus lease,
            long mark,
            boolean stopping,
            Set<String> registered,
            boolean deviceFed)
            implements WatchdogMessage {}

    /** The reports on the network paths, by node name, sent whenever they change. */
    record Paths(Map<String, PathReport> reports) implements WatchdogMessage {}

    /** A report for the log and the timeline. */
    record Report(WatchdogReport report) implements WatchdogMessage {}
}
