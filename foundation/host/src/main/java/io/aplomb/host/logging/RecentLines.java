package io.aplomb.host.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayDeque;
import java.util.List;

/**
 * What this process has logged last, wherever else it goes: for people who ask from another
 * machine. Any thread.
 */
public final class RecentLines {

    /** Some hours of a quiet process; a few hundred kilobytes. */
    public static final int CAPACITY = 1_000;

    private static final ArrayDeque<LogLine> LINES = new ArrayDeque<>(CAPACITY);

    private RecentLines() {}

    /** All that are kept, oldest first. */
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

    /** Keeps what is logged. */
    static final class Keeper extends AppenderBase<ILoggingEvent> {
        private final HumanLayout layout = new HumanLayout(false);

        @Override
        protected void append(ILoggingEvent event) {
            add(new LogLine(event.getTimeStamp(), layout.withoutTime(event).stripTrailing()));
        }
    }
}
