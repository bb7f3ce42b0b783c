package io.aplomb.cluster.watchdog;

/** An input to the lease watchdog's decision logic. */
sealed interface GuardEvent {

    /** A command arrived from the daemon. A lease deadline has already been converted to the watchdog's clock. */
    record Told(GuardOrder order) implements GuardEvent {}

    /** The daemon exited without sending a shutdown command. */
    record Orphaned() implements GuardEvent {}

    /** An attempt to remove a resource's addresses and routes has finished. */
    record Removed(String id, boolean gone) implements GuardEvent {}

    /** A stop or demote step has finished. */
    record StepEnded(long run, int rc) implements GuardEvent {}

    /** A self-fencing method has finished, and the machine is still running. */
    record FencingEnded(int way, int rc) implements GuardEvent {}

    /** Time has passed. */
    record TimeCame() implements GuardEvent {}
}
