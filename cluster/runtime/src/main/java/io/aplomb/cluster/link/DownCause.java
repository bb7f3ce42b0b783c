package io.aplomb.cluster.link;

/** Reason why a node is considered down. */
public enum DownCause {
    /** Its process has exited: its connections were closed and a new one was refused. */
    PROCESS_DEATH,
    /**
     * No link works in both directions, because of a machine failure, a network failure or a hung
     * process.
     */
    SILENCE,
    /** It announced that it is leaving. */
    GOODBYE,
    /** It had declared this node down, so it was this node that could not be heard. */
    GIVEN_UP,
    /** It is no longer a monitored member. */
    REMOVED
}
