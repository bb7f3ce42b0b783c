package io.aplomb.api.platform;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Immutable status of the backups of one source to one destination.
 *
 * @param schedule the interval between backups, {@code off} or {@code imported}
 * @param archivedUntilMs the time to which a database's log is archived; 0 if it is not
 * @param activity the work that is in progress, or empty
 * @param problems what needs attention
 */
public record BackupStatus(
        String name,
        String source,
        String destination,
        String schedule,
        Verified verified,
        long archivedUntilMs,
        String activity,
        List<String> problems) {
    /**
     * The backups that have passed a trial restore.
     *
     * @param lastAtMs when the newest began, or when its source was last found unchanged; 0 if
     *     there is none
     * @param lastBytes the size of its data
     * @param overdue whether it is older than the limit
     */
    public record Verified(int count, long lastAtMs, long lastBytes, boolean overdue) {}

    /** Copies the list. */
    public BackupStatus {
        problems = List.copyOf(problems);
    }

    /** Returns a time in UTC to the second, or {@code -} for 0. */
    public static String time(long timeMs) {
        return timeMs == 0
                ? "-"
                : Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
