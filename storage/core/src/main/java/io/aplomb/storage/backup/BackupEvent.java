package io.aplomb.storage.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A change of which the administrator is alerted. Immutable.
 *
 * @param subject the name of the job, or of the destination
 */
public record BackupEvent(Kind kind, String subject, String text) {
    /** The cleaning of a repository can fail once because a lock has not expired yet. */
    static final int CLEANING_FAILURES = 10;

    /** The kind of change. */
    public enum Kind {
        /** A backup has failed after a success, or a verified backup has failed a later trial. */
        FAILED,
        /** The last verified backup has become too old. */
        OVERDUE,
        /** There is a recent verified backup again. */
        CURRENT,
        /** The log is not being archived. */
        ARCHIVE_LATE,
        /** The log is archived again. */
        ARCHIVE_RESUMED,
        /** The log that is being archived does not continue the last backup. */
        ARCHIVE_GAP,
        /** A repository has damaged data, or backups depend on such data. */
        DAMAGED,
        /** The cleaning of a repository keeps failing. */
        NOT_CLEANED;

        /** Returns the name in alerts, such as {@code backup-overdue}. */
        public String label() {
            return "backup-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the events of a commit. */
    public static List<BackupEvent> between(Catalog before, Catalog after) {
        List<BackupEvent> events = new ArrayList<>();
        for (Job job : after.jobs()) {
            before.job(job.name())
                    .ifPresent(old -> {
                        addBackupEvents(old, job, events);
                        addArchiveEvents(old, job, events);
                    });
        }
        for (Destination each : after.destinations()) {
            if (each.damaged()
                    && before.destination(each.name()).filter(Destination::damaged).isEmpty()) {
                events.add(
                        new BackupEvent(
                                Kind.DAMAGED,
                                each.name(),
                                each.access().location()
                                        + " has damaged data, and is being repaired"));
            }
            if (each.cleaning().failures() == CLEANING_FAILURES
                    && before.destination(each.name())
                            .filter(old -> old.cleaning().failures() < CLEANING_FAILURES)
                            .isPresent()) {
                events.add(
                        new BackupEvent(Kind.NOT_CLEANED, each.name(), each.cleaning().problem()));
            }
        }
        return events;
    }

    private static void addBackupEvents(Job old, Job job, List<BackupEvent> events) {
        if (old.lastingFailures() == 0 && job.lastingFailures() > 0) {
            events.add(new BackupEvent(Kind.FAILED, job.name(), job.attempts().problem()));
        }
        List<String> damaged = new ArrayList<>();
        for (Backup each : job.backups()) {
            if (each.isVerified()
                    || old.find(each.snapshot()).filter(Backup::isVerified).isEmpty()) {
                continue;
            }
            if (each.isDamaged()) {
                damaged.add(each.snapshot());
            } else {
                events.add(
                        new BackupEvent(
                                Kind.FAILED,
                                job.name(),
                                "the trial restore of %s: %s"
                                        .formatted(each.snapshot(), each.trial().problem())));
            }
        }
        if (!damaged.isEmpty()) {
            events.add(
                    new BackupEvent(
                            Kind.DAMAGED,
                            job.name(),
                            "these backups depend on damaged data, and are no longer verified: "
                                    + String.join(", ", damaged)));
        }
        if (isFailing(old) && !isFailing(job)) {
            events.add(new BackupEvent(Kind.CURRENT, job.name(), JobReport.lastVerified(job)));
        } else if (!old.alerts().overdue() && job.alerts().overdue()) {
            events.add(new BackupEvent(Kind.OVERDUE, job.name(), JobReport.lastVerified(job)));
        }
    }

    private static boolean isFailing(Job job) {
        return job.alerts().overdue() || job.lastingFailures() > 0;
    }

    private static void addArchiveEvents(Job old, Job job, List<BackupEvent> events) {
        if (old.alerts().archiveLate() != job.alerts().archiveLate()
                && (job.alerts().archiveLate() || job.archive().series() != 0)) {
            Kind kind = job.alerts().archiveLate() ? Kind.ARCHIVE_LATE : Kind.ARCHIVE_RESUMED;
            events.add(new BackupEvent(kind, job.name(), JobReport.archived(job)));
        }
        long series = job.archive().series();
        if (series != 0 && old.archive().series() != 0 && old.archive().series() != series) {
            events.add(
                    new BackupEvent(
                            Kind.ARCHIVE_GAP,
                            job.name(),
                            "no time between %s and the next backup can be restored"
                                    .formatted(JobReport.time(old.archive().untilMs()))));
        } else if (JobReport.discontinuity(old).isEmpty()) {
            JobReport.discontinuity(job)
                    .ifPresent(text ->
                            events.add(new BackupEvent(Kind.ARCHIVE_GAP, job.name(), text)));
        }
    }
}
