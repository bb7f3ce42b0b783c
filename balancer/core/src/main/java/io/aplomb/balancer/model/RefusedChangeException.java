package io.aplomb.balancer.model;

/**
 * Signals a rejected runtime change, which has had no effect. The message is returned to the
 * requester.
 */
public final class RefusedChangeException extends Exception {
    private static final long serialVersionUID = 1L;

    public RefusedChangeException(String reason) {
        super(reason);
    }

    public RefusedChangeException(String reason, Throwable cause) {
        super(reason, cause);
    }

    /** Returns the message, with a newline wherever HAProxy's reply has one. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
