package io.aplomb.cluster.lease;

/**
 * A statement that a node's session is, or may be, lost. Immutable.
 *
 * @param session the session that the statement is about
 */
public record Suspicion(long session, Level level) {
    /** The strength of the statement, in increasing order. */
    public enum Level {
        /** The node has not answered for half of the silence timeout. */
        SUSPECT,
        /** The node has not answered for the silence timeout. */
        SILENT,
        /** The node has announced that its lease has expired. */
        EXPIRED,
        /** The node has announced that its resources are stopped. */
        STOPPED;

        /** Returns whether this level is at least as strong as another. */
        public boolean isAtLeast(Level other) {
            return compareTo(other) >= 0;
        }
    }
}
