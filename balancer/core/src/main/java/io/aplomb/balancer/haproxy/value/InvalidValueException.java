package io.aplomb.balancer.haproxy.value;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Signals a token that is not a valid value of the expected kind. The message is suitable for
 * display.
 */
public final class InvalidValueException extends Exception {

    private static final long serialVersionUID = 1L;

    private final @Nullable String advice;

    public InvalidValueException(String message) {
        this(message, null);
    }

    public InvalidValueException(String message, @Nullable String advice) {
        super(message);
        this.advice = advice;
    }

    /** Returns the message, never null. */
    public String problem() {
        return String.valueOf(getMessage());
    }

    /** Returns a suggested correction, if there is one. */
    public Optional<String> advice() {
        return Optional.ofNullable(advice);
    }
}
