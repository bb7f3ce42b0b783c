package io.aplomb.balancer.observability.log;

/** What a target is sent: a line of this program's own, or one it passes on. */
sealed interface LogLine permits LogEntry, ForwardedLine {

    /** Syslog severity, 0 (emerg) .. 7 (debug). */
    int level();

    /** Without header and line end, one char an octet. */
    String message();

    /** The same at another level. */
    LogLine at(int level);
}
