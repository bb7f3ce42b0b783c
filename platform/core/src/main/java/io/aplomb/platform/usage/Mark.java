package io.aplomb.platform.usage;

import java.util.List;
import java.util.Set;

/**
 * An event that is shown on every plot. Immutable.
 *
 * @param timeMs milliseconds since the epoch
 */
public record Mark(long timeMs, Kind kind, String subject, String text) {
    /** The positions are stored, so new constants come last. */
    public enum Kind {
        /** The text is the release's number. */
        RELEASE,
        /** The text is the reason. */
        FAILED_RELEASE,
        /** The text is the machine of a database's new primary. */
        PRIMARY,
        MACHINE_LOST,
        MACHINE_BACK,
        MAINTENANCE,
        /** The text is that of the alert. */
        ALARM,
        /** A balancer has logged requests faster than the daemon has read them. */
        REQUESTS_MISSED
    }

    /**
     * Returns the marks for the facts that have begun to hold.
     *
     * @param now facts with their times, or with 0 if those are unknown
     */
    public static List<Mark> between(Set<Mark> before, Set<Mark> now, long nowMs) {
        return now.stream()
                .filter(each -> !before.contains(each))
                .map(it -> it.timeMs == 0 ? new Mark(nowMs, it.kind, it.subject, it.text) : it)
                .toList();
    }
}
