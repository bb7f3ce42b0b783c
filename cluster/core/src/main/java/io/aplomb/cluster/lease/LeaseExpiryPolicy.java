package io.aplomb.cluster.lease;

/** Action of a node whose lease expires. */
public enum LeaseExpiryPolicy {
    /** Stops all resources. */
    STOP,
    /** Leaves resources running. No other node takes over without fencing this one first. */
    FREEZE,
    /** Demotes promoted resources and stops the rest. */
    DEMOTE,
    /** Fences its own machine. */
    SUICIDE
}
