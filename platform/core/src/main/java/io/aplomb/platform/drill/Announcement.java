package io.aplomb.platform.drill;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The period whose writes a site's takeover has said may be lost.
 *
 * @param after the time up to which the copy was said to be complete
 * @param until the start of the takeover. Later writes are never covered
 */
public record Announcement(Instant after, Instant until) {
    private static final Pattern LINE =
            Pattern.compile("The copy of (\\w+) \\S+ may lack what was written after (\\S+Z),");

    /**
     * Finds the announcement for a kind of copy in the output of {@code aplomb site failover}. The
     * drill reads that output because it is what an administrator would have been told.
     *
     * @param kind {@code database} or {@code directory}
     */
    public static Optional<Announcement> find(String kind, List<String> output, Instant until) {
        return output.stream()
                .flatMap(line -> LINE.matcher(line).results())
                .filter(found -> found.group(1).equals(kind))
                .map(found -> Instant.parse(found.group(2)))
                .max(Comparator.naturalOrder())
                .map(after -> new Announcement(after, until));
    }

    boolean covers(Instant acknowledged) {
        return !acknowledged.isBefore(after) && !acknowledged.isAfter(until);
    }
}
