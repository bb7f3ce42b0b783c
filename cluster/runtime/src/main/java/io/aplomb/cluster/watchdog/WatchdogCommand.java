package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;

/** A command from the daemon to the lease watchdog, sent as one line. */
sealed interface WatchdogCommand {

    /** Supplies the settings. This is always the first command. */
    record Configure(LeaseWatchdogSettings settings) implements WatchdogCommand {}

    /**
     * Sets the time until which this node may keep its resources.
     *
     * @param deadlineNs a {@link System#nanoTime} value; all processes of a machine share that
     *     clock
     */
    record Lease(long deadlineNs, LeaseExpiryPolicy policy) implements WatchdogCommand {}

    /** Registers a resource, or replaces its stop steps. */
    record Register(LeasedResource resource) implements WatchdogCommand {}

    /** Unregisters a resource. */
    record Release(String id) implements WatchdogCommand {}

    /** Requests an acknowledgement with {@link WatchdogReport.Acknowledged}. */
    record Mark(long number) implements WatchdogCommand {}

    /**
     * Stops all resources regardless of the lease. Sent when the daemon gives up its lease with
     * resources still active.
     */
    record StopAll() implements WatchdogCommand {}

    /**
     * Makes the watchdog exit after it has finished the work in progress, without stopping anything
     * else.
     */
    record Shutdown() implements WatchdogCommand {}
}
