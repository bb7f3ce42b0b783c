package io.aplomb.cluster.node;

/**
 * Immutable event observed by a node.
 *
 * @param atMs the time in milliseconds since the epoch
 * @param node the node concerned, or empty for the whole cluster
 * @param subject the resource, device or peer, or empty if there is none
 * @param text a description, without the time
 */
public record NodeEvent(long atMs, Kind kind, String node, String subject, String text) {
    /** Category of an event. */
    public enum Kind {
        /** A node joined, left or was lost. */
        NODE,
        /** The leader changed, or there is none. */
        LEADER,
        /** Quorum was gained or lost. */
        QUORUM,
        /** A link between two nodes changed state. */
        LINK,
        /** A resource operation finished. */
        RESOURCE,
        /** A node was fenced, or fencing failed. */
        FENCING,
        /** The configuration was changed. */
        CONFIGURATION,
        /** The leader started or finished a transition. */
        TRANSITION
    }
}
