package io.aplomb.api.event;

/** What a failover goes through. Each may be missing, and some happen side by side. */
public enum Phase {
    /** Something broke, or somebody wanted a change. */
    CAUSE,
    /** Somebody noticed. */
    DETECTION,
    /** What to do was decided, by whoever may. */
    DECISION,
    /** It was made sure that the lost one does nothing any more. */
    FENCING,
    /** The service was started or promoted in another place. */
    TAKEOVER,
    /** The address was there. */
    ADDRESS,
    /** Clients got good answers again. */
    ANSWER
}
