package io.aplomb.platform.node;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/** The newest of the lines that a query accepts, within its limits. Not thread-safe. */
final class NewestLines {
    private final LogQuery query;
    private final Predicate<String> wanted;

    /** The oldest line is first. Lines of one time stay in the order in which they were added. */
    private final PriorityQueue<Numbered> lines =
            new PriorityQueue<>(
                    Comparator.comparingLong((Numbered each) -> each.line.timeUs())
                            .thenComparingLong(Numbered::number));

    private long added;
    private long chars;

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
        return lines.stream().sorted(lines.comparator()).map(Numbered::line).toList();
    }
}
