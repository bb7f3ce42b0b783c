package io.aplomb.host.logging;

/** The format of Aplomb's own log lines. */
public enum LogFormat {
    /** Readable text, coloured on a terminal. */
    HUMAN,
    /** One JSON object per line (RFC 8259), for log collectors. */
    JSON
}
