package io.aplomb.sites.ticket;

/** One node's knowledge of its site's lease. */
public enum LeaseState {
    /** The ticket has no lease, or that has been renewed in time. */
    VALID,
    /** The node has only just learned of the lease, and has not renewed it yet. */
    UNKNOWN,
    /** The site must stop writing. */
    EXPIRED
}
