package io.aplomb.cluster.pcs.rule;

/** Thrown if a rule is syntactically invalid. The message matches pcs's. */
public final class RuleSyntaxException extends RuntimeException {

    private static final long serialVersionUID = 1;

    RuleSyntaxException(String message) {
        super(message, null, false, false);
    }

    /** Returns the error message, never null. */
    public String reason() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
