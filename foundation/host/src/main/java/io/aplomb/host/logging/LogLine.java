package io.aplomb.host.logging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * A line that a process has logged.
 *
 * @param atMs in milliseconds since 1970
 * @param text without the time
 */
public record LogLine(long atMs, String text) {

    /** Those of several processes by time, the newest alone where there are more than wanted. */
    public static List<LogLine> merged(Collection<List<LogLine>> processes, int most) {
        List<LogLine> all = new ArrayList<>();
        processes.forEach(all::addAll);
        all.sort(Comparator.comparingLong(LogLine::atMs));
        return List.copyOf(all.subList(Math.max(0, all.size() - most), all.size()));
    }
}
