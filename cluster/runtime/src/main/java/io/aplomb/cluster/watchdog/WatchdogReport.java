package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;

/** A report from the lease watchdog about its actions. Times are in milliseconds. */
public sealed interface WatchdogReport {

    /**
     * The lease has expired, and the watchdog starts to apply the policy.
     *
     * @param lateMs the delay between the deadline and its detection
     */
    record Lapsed(LeaseExpiryPolicy policy, long lateMs) implements WatchdogReport {}

    /**
     * A resource has stopped or has failed to stop.
     *
     * @param rc 0 on success; otherwise the result of the last step, which is its exit status,
     *     {@link #TIMED_OUT}, {@link #NOT_STARTED} or {@link #NOT_REMOVED}
     * @param ms the time since the stop round began
     */
    record Stopped(String id, int rc, long ms) implements WatchdogReport {}

    /** A resource was demoted and keeps running. */
    record Demoted(String id, long ms) implements WatchdogReport {}

    /**
     * The policy has been applied to all resources.
     *
     * @param failed the number of resources that could not be stopped
     */
    record AllStopped(int failed, long ms) implements WatchdogReport {}

    /**
     * The watchdog is resetting the machine with this method, because not all resources could be
     * stopped in time.
     */
    record SelfFencing(String method) implements WatchdogReport {}

    /**
     * A message for the log.
     *
     * @param text a single line
     */
    record Message(String text) implements WatchdogReport {}

    /** Result of a step that timed out, as in timeout(1). */
    int TIMED_OUT = 124;

    /** Result of a step whose program could not be started, as in a shell. */
    int NOT_STARTED = 127;

    /** Result of a failure to remove an address or a route. */
    int NOT_REMOVED = 1;
}
