package io.aplomb.storage.backup;

import java.time.LocalTime;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The times at which work is due, and at which its absence is alerted. They follow from the
 * committed state alone, so any node can continue a schedule, and a missed backup is made up once.
 */
public final class Schedule {
    /** The log may be late by this many intervals, and by at least five minutes. */
    private static final int LATE_INTERVALS = 5;

    private static final long MIN_LATE_MS = 300_000;

    /** An abandoned lock blocks other runs, so a cleaning is repeated soon. */
    private static final long MAX_CLEANING_DELAY_MS = 120_000;

    /** The command that creates a job starts its first backup, so that it can show the outcome. */
    private static final long FIRST_BACKUP_DELAY_MS = 60_000;

    /** The number of days in which all data of a repository is read once. */
    public static final int SHARES = 30;

    static final long DAY_MS = 86_400_000;

    /** A frequent job reads all files again when another machine takes over, which takes time. */
    private static final long MIN_FREQUENT_AGE_MS = 1_800_000;

    private Schedule() {}

    /** Returns the share of each repository that is read on the day of a time, from 1. */
    public static int share(long nowMs) {
        return Math.floorMod(Math.floorDiv(nowMs, DAY_MS), SHARES) + 1;
    }

    /**
     * Returns the job under which a destination is read; none if the cluster only restores from it.
     */
    public static Optional<Job> checkingJob(Catalog catalog, Destination destination) {
        return catalog.jobsOf(destination.name()).stream()
                .filter(each -> !each.settings().imported() && !each.backups().isEmpty())
                .findFirst();
    }

    /** Returns whether a job needs a backup now. */
    public static boolean isBackupDue(Job job, long nowMs) {
        JobSettings settings = job.settings();
        OptionalLong everyMs = settings.intervalMs(JobOption.EVERY);
        if (settings.imported()
                || everyMs.isEmpty()
                || !job.attempts().allowRetry(nowMs, everyMs.getAsLong())) {
            return false;
        }
        if (job.attempts().equals(Attempts.NONE) && job.backups().isEmpty()) {
            return Math.abs(nowMs - settings.sinceMs()) >= FIRST_BACKUP_DELAY_MS;
        }
        long offsetMs = LocalTime.parse(settings.text(JobOption.AT)).toSecondOfDay() * 1000L;
        long slotMs = nowMs - Math.floorMod(nowMs - offsetMs, everyMs.getAsLong());
        return job.attempts().failures() > 0
                || lacksBase(job)
                || lacksIncluded(job)
                || lacksChange(job)
                || job.lastVerified()
                        .filter(last ->
                                last.untilMs() >= slotMs
                                        && last.untilMs() <= nowMs + everyMs.getAsLong())
                        .isEmpty();
    }

    /**
     * Returns whether the log that is being archived does not continue the last verified backup.
     */
    static boolean lacksBase(Job job) {
        long series = job.archive().series();
        return series != 0
                && job.lastVerified()
                        .filter(last -> last.series() == series && !last.diverged())
                        .isEmpty();
    }

    /** Returns whether the job has been given another directory since its last verified backup. */
    static boolean lacksIncluded(Job job) {
        String included = job.settings().text(JobOption.INCLUDE);
        return !included.isEmpty()
                && !job.settings().imported()
                && job.lastVerified()
                        .filter(last -> !last.details().included().equals(included))
                        .isPresent();
    }

    /** Returns whether a node has found a change since the last verified backup began. */
    static boolean lacksChange(Job job) {
        return job.lastVerified()
                .filter(last -> last.startedAtMs() < job.alerts().changedAtMs())
                .isPresent();
    }

    /**
     * Returns whether a destination is to be cleaned after a successful backup. A cleaning reads
     * the directories of all backups and delays the logs, so a frequent job asks for one a day.
     */
    static boolean needsCleaningAfter(Job job, Destination destination, long nowMs) {
        return !job.settings().isFrequent()
                || Math.abs(nowMs - destination.cleaning().lastAtMs()) >= DAY_MS;
    }

    /** Returns whether a job's log must be copied now. */
    public static boolean isArchiveDue(Job job, long nowMs) {
        return job.settings().archivesLog()
                && Math.abs(nowMs - job.archive().attempts().lastAtMs())
                        >= job.settings().intervalMs(JobOption.ARCHIVE_EVERY).orElseThrow();
    }

    /** Returns whether a destination must be cleaned now. One that is only read never is. */
    public static boolean isCleaningDue(Catalog catalog, Destination destination, long nowMs) {
        return destination.needsCleaning()
                && destination.cleaning().allowRetry(nowMs, MAX_CLEANING_DELAY_MS)
                && catalog.jobsOf(destination.name()).stream()
                        .anyMatch(each -> !each.settings().imported());
    }

    /** Returns the age of the last verified backup above which an alert is sent. */
    static OptionalLong maxAgeMs(JobSettings settings) {
        if (settings.imported()) {
            return OptionalLong.empty();
        }
        long minMs = settings.isFrequent() ? MIN_FREQUENT_AGE_MS : 0;
        return settings.text(JobOption.MAX_AGE).isEmpty()
                ? settings.intervalMs(JobOption.EVERY).stream()
                        .map(ms -> Math.max(minMs, 2 * ms))
                        .findFirst()
                : settings.intervalMs(JobOption.MAX_AGE);
    }

    /**
     * Returns the alerts of a job. They depend only on how far its backups and its log reach.
     *
     * @param expectsLog whether its set is being served and no other job replaces this one
     */
    static Job.Alerts alerts(Job job, boolean expectsLog, long nowMs) {
        JobSettings settings = job.settings();
        long ageMs = nowMs - job.lastVerified().map(Backup::untilMs).orElse(settings.sinceMs());
        long lateMs =
                Math.max(
                        MIN_LATE_MS,
                        LATE_INTERVALS * settings.intervalMs(JobOption.ARCHIVE_EVERY).orElse(0));
        boolean begun = job.archive().series() != 0;
        boolean awaited = settings.hasLog() && expectsLog && !begun;
        long knownMs = job.alerts().awaitedSinceMs();
        long awaitedSinceMs = !awaited ? 0 : knownMs != 0 ? knownMs : nowMs;
        // An alert ends when the log is archived, and not when the job becomes able to archive it.
        boolean late =
                begun
                        ? settings.hasLog() && nowMs - job.archive().untilMs() > lateMs
                        : awaited
                                && (settings.imported()
                                        || job.alerts().archiveLate()
                                        || nowMs - awaitedSinceMs > lateMs);
        return new Job.Alerts(
                ageMs > maxAgeMs(settings).orElse(Long.MAX_VALUE),
                late,
                awaitedSinceMs,
                job.alerts().changedAtMs());
    }
}
