package io.aplomb.balancer.expr.log;

/**
 * Destination of a rendered format string, which determines how absent values and special
 * characters are written.
 */
public enum LogUse {
    /** A log line: an absent value is a dash. */
    LOG,
    /** A header, path or body: an absent value is empty, and control characters are encoded. */
    MESSAGE,
    /** A unique ID: like a message, but consecutive spaces collapse as in a log line. */
    IDENTIFIER,
    /**
     * A variable, or data that a check sends or expects: an absent value is empty, and nothing is
     * encoded.
     */
    DATA
}
