package io.aplomb.balancer.observability.log;

/** A line for a log target, either generated locally or forwarded. */
sealed interface LogLine permits LogEntry, ForwardedLine {

    /** Returns the syslog severity, from 0 (emerg) to 7 (debug). */
    int level();

    /** Returns the text without header or line terminator, one byte per char. */
    String message();

    /** Returns a copy with another severity. */
    LogLine withLevel(int level);
}
