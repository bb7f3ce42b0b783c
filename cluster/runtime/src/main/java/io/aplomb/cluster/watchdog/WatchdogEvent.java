package io.aplomb.cluster.watchdog;

/** An input to the lease watchdog's decision logic. */
sealed interface WatchdogEvent {

    /**
     * A command arrived from the daemon. A lease deadline has already been converted to the
     * watchdog's clock.
     */
    record CommandReceived(WatchdogCommand command) implements WatchdogEvent {}

    /** The daemon exited without sending a shutdown command. */
    record Orphaned() implements WatchdogEvent {}

    /** An attempt to remove a resource's addresses and routes has finished. */
    record Removed(String id, boolean succeeded) implements WatchdogEvent {}

    /** A stop or demote step has finished. */
    record StepEnded(long run, int rc) implements WatchdogEvent {}

    /** A self-fencing method has finished, and the machine is still running. */
    record FencingEnded(int methodIndex, int rc) implements WatchdogEvent {}

    /** Time has passed. */
    record Tick() implements WatchdogEvent {}
}
