package io.aplomb.base;

/**
 * Thrown when a request is impossible in the current state, which is left as it is. The message is
 * for the administrator.
 */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an exception with the reason for the refusal. */
    public RefusedException(String message) {
        super(message);
    }
}
