package io.aplomb.base;

import java.util.Locale;

/** Severity of a diagnostic, in decreasing order. */
public enum Severity {
    /** The configuration is rejected. */
    ERROR,
    /** The configuration is accepted, but should be corrected. */
    WARNING,
    /**
     * The configuration is valid and the imitated product accepts it silently, but it is probably
     * not what the operator intended. Never causes rejection.
     */
    ADVICE,
    /** Information that requires no change. */
    NOTICE;

    /** Returns the label printed before the message. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
