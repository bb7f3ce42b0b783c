package io.aplomb.storage.backup;

/**
 * The interval between two backups of files that differ. A file that was both created and deleted
 * in it is in no backup. Immutable.
 *
 * @param fromMs the last time of which a backup has all files
 * @param toMs the next such time
 */
public record Gap(long fromMs, long toMs) {
    /** The value for a time of which a backup has all files. */
    public static final Gap NONE = new Gap(0, 0);

    private static final long SECOND_MS = 1_000;

    /** Returns the gap that has a time. Backups are named by whole seconds. */
    public static Gap around(Job job, long timeMs) {
        long fromMs = 0;
        for (Backup each : job.backups().stream().filter(Backup::isVerified).toList()) {
            if (timeMs <= each.untilMs()) {
                return fromMs == 0 || timeMs > each.startedAtMs() - SECOND_MS
                        ? NONE
                        : new Gap(fromMs, each.startedAtMs());
            }
            fromMs = each.untilMs();
        }
        return NONE;
    }
}
