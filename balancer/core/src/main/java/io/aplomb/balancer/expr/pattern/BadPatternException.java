package io.aplomb.balancer.expr.pattern;

/** A text is no pattern of its matching method; the message says why, in the user's words. */
public final class BadPatternException extends Exception {

    private final int line;

    BadPatternException(String message) {
        this(message, 0);
    }

    BadPatternException(String message, int line) {
        super(message, null, false, false);
        this.line = line;
    }

    /** The line of the pattern file, from 1; 0 when the text is from elsewhere. */
    public int line() {
        return line;
    }

    /** Why, never null. */
    public String reason() {
        String message = getMessage();
        return message == null ? "bad pattern" : message;
    }
}
