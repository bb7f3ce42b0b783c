package io.aplomb.storage.backup;

/**
 * The interval between two backups of files that differ. A file that was created in it, and then
 * deleted or replaced, is in no backup. Immutable.
 *
 * @param fromMs the last time at which the first backup is known to have had all files
 * @param toMs the end of the second backup, which reads files until then
 */
public record Gap(long fromMs, long toMs) {
    /** The value for a time of which a backup has all files. */
    public static final Gap NONE = new Gap(0, 0);

    /** Returns the gap that has a time. */
    public static Gap around(Job job, long timeMs) {
        long fromMs = 0;
        for (Backup each : job.backups().stream().filter(Backup::isVerified).toList()) {
            if (timeMs < each.startedAtMs()) {
                return fromMs == 0 ? NONE : new Gap(fromMs, each.finishedAtMs());
            } else if (timeMs <= each.details().unchangedAtMs()) {
                return NONE;
            }
            fromMs = each.untilMs();
        }
        return NONE;
    }
}
