package io.aplomb.balancer.observability.log;

/**
 * A locally generated log message.
 *
 * @param level syslog severity, from 0 (emerg) to 7 (debug)
 * @param wallUs creation time in microseconds since the epoch
 * @param structuredData RFC 5424 structured data, or {@code -} for none
 * @param message the text without a line terminator, one byte per char
 */
record LogEntry(int level, long wallUs, String tag, String structuredData, String message)
        implements LogLine {

    @Override
    public LogLine withLevel(int other) {
        return new LogEntry(other, wallUs, tag, structuredData, message);
    }
}
