package io.aplomb.base.config;

/** Support status of a keyword. */
public enum Status {
    /** It behaves as the original product's manual describes. */
    HONOURED,
    /** It is honoured, but has a newer form, which the note gives. */
    OBSOLETE,
    /** It is parsed but has no effect; the note explains why. */
    ACCEPTED,
    /** The configuration is rejected; the note suggests an alternative. */
    REFUSED;

    /** Returns whether statements with this status reach the compiler. */
    public boolean isEffective() {
        return this == HONOURED || this == OBSOLETE;
    }
}
