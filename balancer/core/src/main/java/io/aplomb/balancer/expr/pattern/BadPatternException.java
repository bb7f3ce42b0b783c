package io.aplomb.balancer.expr.pattern;

/**
 * Signals a pattern that is invalid for its matching method. The message is shown to the operator.
 */
public final class BadPatternException extends Exception {

    private final int line;

    BadPatternException(String message) {
        this(message, 0);
    }

    BadPatternException(String message, int line) {
        super(message, null, false, false);
        this.line = line;
    }

    /** Returns the one-based line in the pattern file, or 0 if the pattern is not from a file. */
    public int line() {
        return line;
    }

    /** Returns the message, never null. */
    public String reason() {
        String message = getMessage();
        return message == null ? "bad pattern" : message;
    }
}
