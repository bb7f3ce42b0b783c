package io.aplomb.balancer.model;

/** A change at run time that cannot be made; nothing has changed. The message is for who asked. */
public final class RefusedChangeException extends Exception {
    private static final long serialVersionUID = 1L;

    public RefusedChangeException(String reason) {
        super(reason);
    }

    public RefusedChangeException(String reason, Throwable cause) {
        super(reason, cause);
    }

    /** Why, with a line end wherever HAProxy's answer has one. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
