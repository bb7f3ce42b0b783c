package io.aplomb.databases.model;

/**
 * An event in the life of a replica set. Immutable.
 *
 * @param number counts the entries of the set, from 1
 * @param atMs the time in milliseconds since the epoch, on the clock of the node that committed it
 * @param node the node that it concerns
 */
public record HistoryEntry(
        long number, long atMs, long epoch, Kind kind, String node, String text) {
    /** The kind of event. */
    public enum Kind {
        CREATED,
        PRIMARY_LOST,
        /** A replica was elected after a failure. */
        FAILOVER,
        /** A replica was elected although acknowledged writes may be lost. */
        FORCED_FAILOVER,
        SWITCHOVER_STARTED,
        SWITCHOVER_CANCELLED,
        /** A replica was elected after the primary had handed over. */
        SWITCHOVER,
        /** The former primary was elected again. */
        RESTART,
        /** A Galera cluster was started again from its highest position. */
        BOOTSTRAP,
        /** The primary has begun to accept writes. */
        SERVING,
        /** The primary has the only copy of new writes. */
        ALONE,
        /** A replica has all acknowledged writes again. */
        PROTECTED,
        /** Writes that the primary does not have were saved. */
        DIVERGED,
        /** The set has been suspended, follows the other site, or takes over from it. */
        SITE,
        /** A node has reported a new problem. */
        PROBLEM,
        /** A kind that a later release has added. */
        UNKNOWN
    }
}
