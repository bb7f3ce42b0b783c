package io.aplomb.cluster.path;

/** The condition of the network path from a peer to the node that observes it. */
public enum PathState {
    /** Probes arrive. */
    GOOD,
    /** Several probes were lost, but not enough for a verdict. */
    DOUBTFUL,
    /** More than about a tenth of the probes are lost. */
    LOSSY,
    /** Small probes arrive, and full-size probes no longer do. */
    NO_LARGE_PACKETS,
    /** Nothing has arrived for half of the timeout. */
    OVERDUE,
    /** Nothing has arrived for the timeout. */
    SILENT;

    boolean isHeard() {
        return this != OVERDUE && this != SILENT;
    }
}
