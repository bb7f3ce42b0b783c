package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeaseStatus;
import java.util.Set;

/** An input to the lease watchdog's decision logic. */
sealed interface WatchdogEvent {

    /** A command arrived from the daemon. */
    record CommandReceived(WatchdogCommand command) implements WatchdogEvent {}

    /**
     * The state of the lease at the time of this event. It also serves as the timer tick.
     *
     * @param unguarded the resources that the watchdog must leave alone
     */
    record Lease(LeaseStatus.OwnLease own, LeaseExpiryPolicy policy, Set<String> unguarded)
            implements WatchdogEvent {}

    /** The daemon's connection has ended, so it starts no more resources. */
    record Detached() implements WatchdogEvent {}

    /** The daemon has stayed away, and this node has no lease to keep. */
    record Abandoned() implements WatchdogEvent {}

    /** An attempt to remove a resource's addresses and routes has finished. */
    record Removed(String id, boolean succeeded) implements WatchdogEvent {}

    /** A stop or demote step has finished. */
    record StepEnded(long run, int rc) implements WatchdogEvent {}

    /** A self-fencing method has finished, and the machine is still running. */
    record FencingEnded(int methodIndex, int rc) implements WatchdogEvent {}
}
