package io.aplomb.storage.backup.node;

import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.Run;
import java.util.OptionalLong;

/**
 * The work that a node is asked to do. Immutable.
 *
 * @param subject the name of the job, or of the destination for a cleaning
 * @param backup the backup to restore without its log; empty to choose one and apply the log
 * @param timeMs for a restore, the time to return to, or 0 for the latest; for a backup, the time
 *     since which a verified backup makes another unnecessary
 * @param directory the new directory to restore into; empty to restore over the source. A database
 *     is then restored beside its data directory.
 * @param keepsNewer whether a restore over the source leaves the files that are newer than their
 *     copies
 */
public record Request(
        Run.Kind kind,
        String subject,
        String backup,
        long timeMs,
        String directory,
        boolean keepsNewer) {
    /** Creates a request that keeps no newer files. */
    public Request(Run.Kind kind, String subject, String backup, long timeMs, String directory) {
        this(kind, subject, backup, timeMs, directory, false);
    }

    /** Returns a request without further arguments. */
    public static Request of(Run.Kind kind, String subject) {
        return new Request(kind, subject, "", 0, "");
    }

    /** Returns the request for a backup that begins at or after a time. */
    public static Request backup(String job, long sinceMs) {
        return new Request(Run.Kind.BACKUP, job, "", sinceMs, "");
    }

    /**
     * Returns the request that restores a moment.
     *
     * @param directory as in the constructor
     */
    public static Request restore(Moment moment, String directory) {
        return new Request(
                Run.Kind.RESTORE,
                moment.job(),
                moment.backup(),
                moment.backup().isEmpty() ? moment.timeMs() : 0,
                directory);
    }

    OptionalLong targetMs() {
        return timeMs == 0 ? OptionalLong.empty() : OptionalLong.of(timeMs);
    }
}
