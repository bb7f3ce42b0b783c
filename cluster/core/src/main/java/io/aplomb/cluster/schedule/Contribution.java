package io.aplomb.cluster.schedule;

/**
 * One component of a node's score, recorded when it was applied.
 *
 * @param name the constraint or resource it comes from; empty if the cause needs no name
 * @param node the node name
 * @param score the amount added; -INFINITY for a ban
 */
public record Contribution(Cause cause, String name, String node, int score) {

    /** The source of a score component. */
    public enum Cause {
        /** A location constraint; the name is its id. */
        LOCATION,
        /** Node health; the name is the health strategy. */
        HEALTH,
        /** The resource already runs on the node. */
        STICKINESS,
        /** The migration threshold was reached; the name is the failed resource. */
        FAILURES,
        /** A colocation in which the resource is the dependent; the name is its id. */
        COLOCATION,
        /** The preference of a dependent resource; the name is that resource. */
        FOLLOWER,
        /** A ticket is not granted; the name is the ticket. */
        TICKET,
        /** The node has insufficient capacity. */
        CAPACITY,
        /** The resource is locked to a node that was shut down cleanly. */
        SHUTDOWN_LOCK
    }
}
