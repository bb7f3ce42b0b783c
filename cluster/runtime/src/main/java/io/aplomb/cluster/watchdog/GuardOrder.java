package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.controller.LapsePolicy;

/** A command from the daemon to the lease watchdog, sent as one line. */
sealed interface GuardOrder {

    /** Supplies the settings. This is always the first command. */
    record Configure(GuardSettings settings) implements GuardOrder {}

    /** Sets the time until which this node may keep its resources. @param deadlineNs a {@link System#nanoTime} value; all processes of a machine share that clock */
    record Lease(long deadlineNs, LapsePolicy policy) implements GuardOrder {}

    /** Registers a resource, or replaces its stop steps. */
    record Keep(Hold hold) implements GuardOrder {}

    /** Unregisters a resource. */
    record Release(String id) implements GuardOrder {}

    /** Requests an acknowledgement with {@link GuardReport.Seen}. */
    record Mark(long number) implements GuardOrder {}

    /** Stops all resources regardless of the lease. Sent when the daemon gives up its lease with resources still active. */
    record StopAll() implements GuardOrder {}

    /** Makes the watchdog exit after it has finished the work in progress, without stopping anything else. */
    record Done() implements GuardOrder {}
}
