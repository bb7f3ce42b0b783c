package io.aplomb.platform.drill;

import io.aplomb.sites.model.Takeover;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * The period whose writes a site's takeover has said may be lost.
 *
 * @param after the time up to which the copy was said to be complete
 * @param until the start of the takeover. Later writes are never covered
 */
public record Announcement(Instant after, Instant until) {
    /**
     * Returns the shortest period that a takeover has named for a kind of copy.
     *
     * @param kind {@code database} or {@code directory}
     */
    public static Optional<Announcement> find(String kind, Takeover takeover, Instant until) {
        return takeover.losses().stream()
                .filter(each -> each.kind().equals(kind))
                .map(each -> Instant.ofEpochMilli(each.afterMs()))
                .max(Comparator.naturalOrder())
                .map(after -> new Announcement(after, until));
    }

    boolean covers(Instant acknowledged) {
        return !acknowledged.isBefore(after) && !acknowledged.isAfter(until);
    }
}
