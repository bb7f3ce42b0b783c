package io.aplomb.cluster.schedule;

/** The response to a failed operation, in order of increasing severity except for DEMOTE. */
enum OnFail {
    IGNORE,
    RECOVER,
    MIGRATE,
    BLOCK,
    STOP,
    STANDBY,
    FENCE,
    DEMOTE;

    /**
     * Returns whether this is more severe than the other. DEMOTE is more severe only than IGNORE.
     */
    boolean outweighs(OnFail other) {
        if (this == other) {
            return false;
        }
        if (this == DEMOTE) {
            return other == IGNORE;
        }
        if (other == DEMOTE) {
            return this != IGNORE;
        }
        return compareTo(other) > 0;
    }
}
