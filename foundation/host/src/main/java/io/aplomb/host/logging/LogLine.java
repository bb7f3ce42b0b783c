package io.aplomb.host.logging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * A line logged by a process.
 *
 * @param atMs the time, in epoch milliseconds
 * @param text the line without its timestamp
 */
public record LogLine(long atMs, String text) {

    /**
     * Merges the lines of several processes in time order, keeping only the newest if there are too
     * many.
     */
    public static List<LogLine> merged(Collection<List<LogLine>> processes, int maxLines) {
        List<LogLine> all = new ArrayList<>();
        processes.forEach(all::addAll);
        all.sort(Comparator.comparingLong(LogLine::atMs));
        return List.copyOf(all.subList(Math.max(0, all.size() - maxLines), all.size()));
    }
}
