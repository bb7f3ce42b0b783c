package io.aplomb.balancer.expr.acl;

/** Three-valued result of a test on a message that may still be incomplete. */
public enum Outcome {
    /** The test is true. */
    HOLDS,
    /** The test is false, and more input cannot change that. */
    FAILS,
    /** The test is false for now, but more input may change that. */
    UNDECIDED;

    Outcome negated() {
        return switch (this) {
            case HOLDS -> FAILS;
            case FAILS -> HOLDS;
            case UNDECIDED -> UNDECIDED;
        };
    }
}
