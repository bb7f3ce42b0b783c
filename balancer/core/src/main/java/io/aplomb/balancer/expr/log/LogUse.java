package io.aplomb.balancer.expr.log;

/** What a format string is rendered into: it decides how absent and odd values are written. */
public enum LogUse {
    /** A log line: an absent value is a dash. */
    LOG,
    /** A header, a path, a body: an absent value is empty, control characters are encoded. */
    MESSAGE,
    /** A unique id: as a message, but blanks in a row are one, as in a log line. */
    IDENTIFIER,
    /** A variable, what a check sends or expects: an absent value is empty, nothing is encoded. */
    DATA
}
