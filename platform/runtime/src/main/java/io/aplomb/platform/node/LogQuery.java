package io.aplomb.platform.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A request for the newest lines of an application on one machine.
 *
 * @param source the beginning of the names of the sources; empty for all but the access log
 * @param afterUs only later lines are wanted
 * @param lines their greatest number
 */
public record LogQuery(String application, String source, long afterUs, int lines) {
    /** The source that has the balancers' requests. */
    public static final String ACCESS = "access";

    /** The limit of {@link #lines}. */
    public static final int MAX_LINES = 10_000;

    /** The size of a response. The daemon's heap holds several copies of it. */
    static final int MAX_BYTES = 1 << 20;

    /** Returns those of some lines that the response has, in the order of their times. */
    List<LogLine> newest(List<LogLine> candidates) {
        List<LogLine> sorted =
                candidates.stream()
                        .filter(each -> each.timeUs() > afterUs)
                        .sorted(Comparator.comparingLong(LogLine::timeUs))
                        .toList();
        int from = sorted.size();
        for (long size = 0; from > 0 && sorted.size() - from < lines && size < MAX_BYTES; from--) {
            size += sorted.get(from - 1).text().length();
        }
        return new ArrayList<>(sorted.subList(from, sorted.size()));
    }
}
