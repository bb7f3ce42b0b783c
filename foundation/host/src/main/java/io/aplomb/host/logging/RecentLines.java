package io.aplomb.host.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Ring buffer of this process's latest log lines, independent of the log destination, for queries
 * from other machines. Thread-safe.
 */
public final class RecentLines {

    /** A few hours of a quiet process, in a few hundred kilobytes. */
    public static final int CAPACITY = 1_000;

    private static final ArrayDeque<LogLine> LINES = new ArrayDeque<>(CAPACITY);

    private RecentLines() {}

    /** Returns all buffered lines, oldest first. */
    public static List<LogLine> all() {
        synchronized (LINES) {
            return List.copyOf(LINES);
        }
    }

    private static void add(LogLine line) {
        synchronized (LINES) {
            if (LINES.size() == CAPACITY) {
                LINES.removeFirst();
            }
            LINES.addLast(line);
        }
    }

    /** The appender that fills the buffer. */
    static final class BufferAppender extends AppenderBase<ILoggingEvent> {
        private final HumanLayout layout = new HumanLayout(false);

        @Override
        protected void append(ILoggingEvent event) {
            add(new LogLine(event.getTimeStamp(), layout.withoutTime(event).stripTrailing()));
        }
    }
}
