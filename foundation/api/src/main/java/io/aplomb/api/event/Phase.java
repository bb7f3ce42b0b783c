package io.aplomb.api.event;

/** The phases of a failover. Any may be absent, and some overlap. */
public enum Phase {
    /** A failure occurred, or an operator requested a change. */
    CAUSE,
    /** A component detected the failure. */
    DETECTION,
    /** The responsible component decided how to recover. */
    DECISION,
    /** The lost node was prevented from doing any more work. */
    FENCING,
    /** The service was started or promoted on another node. */
    TAKEOVER,
    /** The virtual IP became available. */
    ADDRESS,
    /** Clients received successful responses again. */
    ANSWER
}
