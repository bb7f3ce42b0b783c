package io.aplomb.storage.backup;

import java.util.List;

/**
 * A state of a job's source that its backups have. Immutable.
 *
 * @param backup the backup that has exactly this state; empty if the time selects the backups, and
 *     the log of a database
 * @param timeMs 0 for the latest state
 */
public record Moment(String job, String backup, long timeMs) {
    /** Returns the state at a time. */
    public static Moment at(String job, long timeMs) {
        return new Moment(job, "", timeMs);
    }

    /** Returns the state that a point restores, with the time that it reaches. */
    public static Moment of(RestorePoint point) {
        return point.spec(List.of()).backup().isEmpty()
                ? at(point.job().name(), point.untilMs())
                : of(point.job(), point.backup());
    }

    /** Returns the state in one backup. That of a database has the rows as of its end. */
    public static Moment of(Job job, Backup backup) {
        boolean isDatabase = job.settings().source() instanceof Source.Database;
        return new Moment(
                job.name(),
                backup.snapshot(),
                isDatabase ? backup.finishedAtMs() : backup.untilMs());
    }
}
