package io.aplomb.api.admin;

/**
 * The result of a request to make an object exist. Immutable.
 *
 * @param message the reason for a conflict; otherwise a remark for the administrator, or empty
 */
public record Outcome(Kind kind, String message) {
    /** The kind of result. */
    public enum Kind {
        /** The object was created, or an interrupted creation was finished. */
        CREATED,
        /** The object existed as requested. */
        UNCHANGED,
        /** Another object has its name. Nothing was changed. */
        CONFLICT
    }

    /** Returns the outcome of a request without a conflict. */
    public static Outcome of(boolean created) {
        return new Outcome(created ? Kind.CREATED : Kind.UNCHANGED, "");
    }

    /** Returns a conflict. */
    public static Outcome conflict(String reason) {
        return new Outcome(Kind.CONFLICT, reason);
    }

    /** Returns whether the request was refused. */
    public boolean isConflict() {
        return kind == Kind.CONFLICT;
    }
}
