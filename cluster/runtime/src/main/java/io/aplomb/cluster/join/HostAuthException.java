package io.aplomb.cluster.join;

import java.io.IOException;

/**
 * Thrown when authentication between two machines fails. The message is suitable for the operator.
 */
public final class HostAuthException extends IOException {
    private static final long serialVersionUID = 1;

    /** The cause of the failure. */
    public enum Reason {
        /** The machines do not know each other, so a token is required. */
        UNKNOWN,
        /** The token is wrong, already used or expired. */
        WRONG_TOKEN,
        /** Too many attempts have failed in the last minute. */
        TOO_MANY_ATTEMPTS,
        /** The peer presents a certificate that differs from the known one. */
        OTHER_MACHINE,
        /** The peer uses a different protocol or an unsupported version. */
        PROTOCOL
    }

    private final Reason reason;

    HostAuthException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** The cause of the failure. */
    public Reason reason() {
        return reason;
    }
}
