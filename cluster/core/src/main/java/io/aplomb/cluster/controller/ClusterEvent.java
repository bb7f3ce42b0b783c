package io.aplomb.cluster.controller;

/**
 * A cluster event, for alerts and the timeline.
 *
 * @param wallMs the time in milliseconds since the epoch
 * @param monotonicNs the time on this node's monotonic clock
 * @param node the affected node; empty for the whole cluster
 * @param resource the affected resource; empty for none
 * @param text a human-readable description
 */
public record ClusterEvent(
        Kind kind, long wallMs, long monotonicNs, String node, String resource, String text) {

    /** The kind of event. */
    public enum Kind {
        NODE_UP,
        NODE_RESUMED,
        NODE_SUSPECT,
        NODE_LOST,
        NODE_LEFT,
        LEADER,
        LEASE_LAPSED,
        FENCED,
        FENCING_FAILED,
        DECISION,
        OPERATION,
        OPERATION_FAILED,
        CONFIGURATION,
        MEMBERSHIP,
        ATTRIBUTE,
        DEGRADED
    }
}
