package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;

/** A report from the lease watchdog about its state or its actions. Times are in milliseconds. */
public sealed interface WatchdogReport {

    /**
     * The watchdog has started.
     *
     * @param notes a human-readable list of the protections that the system denied, or empty if
     *     there are none
     */
    record Ready(int pid, String notes) implements WatchdogReport {}

    /** The watchdog has processed all commands before this mark. */
    record Acknowledged(long number) implements WatchdogReport {}

    /**
     * The lease has expired or the daemon is gone, and the watchdog starts to apply the policy.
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
     * State of the hardware watchdog.
     *
     * @param fed whether the device is open and being fed
     */
    record HardwareWatchdog(boolean fed) implements WatchdogReport {}

    /**
     * A message for the log.
     *
     * @param text a single line
     */
    record Message(String text) implements WatchdogReport {}

    /**
     * The watchdog process died and is being restarted. {@link LeaseWatchdog} creates this report.
     */
    record Died(int pid, String cause) implements WatchdogReport {}

    /** Result of a step that timed out, as in timeout(1). */
    int TIMED_OUT = 124;

    /** Result of a step whose program could not be started, as in a shell. */
    int NOT_STARTED = 127;

    /** Result of a failure to remove an address or a route. */
    int NOT_REMOVED = 1;
}
