package io.aplomb.platform.node;

import io.aplomb.host.time.SystemClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The newest of the lines that a query accepts, within its limits. Not thread-safe. */
final class NewestLines {
    /** A search of all days can mean gigabytes. */
    private static final Duration SEARCH_LIMIT = Duration.ofSeconds(20);

    private final long deadlineMs = SystemClock.nowMs() + SEARCH_LIMIT.toMillis();
    private final LogQuery query;
    private final Predicate<String> wanted;

    /** The oldest line is first. Lines of one time stay in the order in which they were added. */
    private final PriorityQueue<Numbered> lines =
            new PriorityQueue<>(
                    Comparator.comparingLong((Numbered each) -> each.line.timeUs())
                            .thenComparingLong(Numbered::number));

    private long added;
    private long chars;
    private long stoppedUs;

    private record Numbered(LogLine line, long number) {}

    NewestLines(LogQuery query, Predicate<String> wanted) {
        this.query = query;
        this.wanted = wanted.and(query.filter().compile());
    }

    /** Returns whether a line of a time, or of an earlier one, could be in the result. */
    boolean reaches(long timeUs) {
        boolean isFull = lines.size() >= query.lines() || chars >= LogQuery.MAX_BYTES;
        return timeUs > query.afterUs()
                && query.lines() > 0
                && (!isFull || timeUs >= lines.element().line.timeUs());
    }

    /** Returns whether the lines from a time on are all too late. */
    boolean endsBefore(long timeUs) {
        return timeUs > query.filter().untilUs();
    }

    /** Returns whether the search may go on to the lines up to a time. */
    boolean hasTimeFor(long timeUs) {
        if (stoppedUs == 0 && SystemClock.nowMs() > deadlineMs) {
            stoppedUs = timeUs;
        }
        return stoppedUs == 0;
    }

    void add(LogLine line) {
        if (reaches(line.timeUs()) && !endsBefore(line.timeUs()) && wanted.test(line.text())) {
            lines.add(new Numbered(line, added++));
            chars += line.text().length();
            while (lines.size() > query.lines()
                    || chars - lines.element().line.text().length() >= LogQuery.MAX_BYTES) {
                chars -= lines.remove().line.text().length();
            }
        }
    }

    /** Returns the lines, the oldest first. */
    List<LogLine> result() {
        Stream<LogLine> found = lines.stream().sorted(lines.comparator()).map(Numbered::line);
        String note = "the search has stopped at this time; continue with --until";
        return stoppedUs == 0
                ? found.toList()
                : Stream.concat(Stream.of(new LogLine(stoppedUs, LogQuery.NOTE, note)), found)
                        .toList();
    }
}
