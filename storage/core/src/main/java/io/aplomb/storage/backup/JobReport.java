package io.aplomb.storage.backup;

import io.aplomb.api.platform.BackupStatus;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The status of jobs, as users read it. */
public final class JobReport {
    /** The error for a text that {@link #parseTime} does not accept. */
    public static final String TIME_FORM =
            "a time has the form 2026-12-24T17:45:00Z or 2026-12-24T18:45:00+01:00";

    private JobReport() {}

    /** Returns the status of a job of the catalog. */
    public static BackupStatus of(Catalog catalog, Job job) {
        JobSettings settings = job.settings();
        return new BackupStatus(
                job.name(),
                settings.source().label(),
                settings.destination(),
                settings.imported() ? "imported" : settings.text(JobOption.EVERY),
                new BackupStatus.Verified(
                        (int) job.backups().stream().filter(Backup::isVerified).count(),
                        job.lastVerified().map(Backup::untilMs).orElse(0L),
                        job.lastVerified().map(Backup::sizeBytes).orElse(0L),
                        job.alerts().overdue()),
                job.archive().untilMs(),
                catalog.runs().stream()
                        .filter(each ->
                                each.job().equals(job.name()) && each.kind() != Run.Kind.ARCHIVE)
                        .map(each -> each.kind().label() + " on " + each.node())
                        .collect(Collectors.joining(", ")),
                problems(job, catalog.destination(settings.destination()).orElseThrow()));
    }

    private static List<String> problems(Job job, Destination destination) {
        List<String> problems = new ArrayList<>();
        if (job.alerts().overdue()) {
            problems.add("overdue: " + lastVerified(job));
        }
        if (job.attempts().failures() > 0) {
            problems.add("the last backup has failed: " + job.attempts().problem());
        }
        job.backups().stream()
                .filter(each -> !each.isVerified() && each.trial().verifiedAtMs() > 0)
                .forEach(each ->
                        problems.add(
                                "%s is no longer verified: %s"
                                        .formatted(each.snapshot(), each.trial().problem())));
        if (job.alerts().archiveLate() || job.archive().attempts().failures() > 0) {
            problems.add(archived(job));
        }
        discontinuity(job).ifPresent(problems::add);
        if (Schedule.lacksIncluded(job)) {
            problems.add("the newest files and releases have no verified backup yet");
        }
        if (Schedule.lacksChange(job)) {
            problems.add("a changed secret or certificate has no verified backup yet");
        }
        if (destination.damaged()) {
            problems.add("the repository has damaged data; the next backup repairs it");
        }
        if (destination.cleaning().failures() > 0) {
            problems.add("old backups are not removed: " + destination.cleaning().problem());
        }
        if (!destination.keyExported()) {
            problems.add(
                    "the key exists only in this cluster; run: aplomb backup export-key "
                            + destination.name());
        }
        return problems;
    }

    /** Returns why the archived log does not continue the last verified backup, if it does not. */
    static Optional<String> discontinuity(Job job) {
        return job.lastVerified()
                .filter(_ -> Schedule.lacksBase(job))
                .map(last ->
                        last.diverged()
                                ? "backup %s has writes that a failover has lost, so the archived log does not continue it"
                                        .formatted(last.snapshot())
                                : "the archived log continues no backup")
                .map(reason -> reason + "; a new one is needed: aplomb backup run " + job.name());
    }

    /**
     * Returns the periods since the oldest backup to which no restore can return, because the log
     * has a gap. Each lasts until the end of the first backup after its gap.
     */
    public static List<String> gaps(Job job) {
        List<Backup> verified = job.backups().stream().filter(Backup::isVerified).toList();
        Map<String, String> beginnings = new LinkedHashMap<>();
        for (long endMs : job.archive().formerEndsMs()) {
            if (!verified.isEmpty() && verified.getFirst().series() <= endMs) {
                String until =
                        verified.stream()
                                .filter(each -> each.series() > endMs)
                                .findFirst()
                                // The time of the text has no milliseconds, and must be restorable.
                                .map(each -> time(each.finishedAtMs() + 999))
                                .orElse("the next backup");
                beginnings.putIfAbsent(until, time(endMs));
            }
        }
        return beginnings.entrySet().stream()
                .map(each -> "between %s and %s".formatted(each.getValue(), each.getKey()))
                .toList();
    }

    static String lastVerified(Job job) {
        return job.lastVerified()
                .map(last -> "the last verified backup is of " + time(last.untilMs()))
                .orElse("there is no verified backup");
    }

    static String archived(Job job) {
        if (job.settings().imported()) {
            return "the log is not archived, because the job is imported; if the other cluster is gone for good: aplomb backup adopt "
                    + job.name();
        }
        Archive archive = job.archive();
        String reach =
                archive.series() == 0
                        ? "the log is not archived"
                        : "the archived log ends at " + time(archive.untilMs());
        return archive.attempts().failures() == 0
                ? reach
                : reach + ": " + archive.attempts().problem();
    }

    /** Returns a time in UTC, to the second, as {@code restore --time} accepts it. */
    public static String time(long timeMs) {
        return BackupStatus.time(timeMs);
    }

    /** Parses a time with its offset into a positive number of milliseconds since the epoch. */
    public static OptionalLong parseTime(String text) {
        try {
            return OptionalLong.of(
                    Math.max(1, OffsetDateTime.parse(text).toInstant().toEpochMilli()));
        } catch (DateTimeParseException _) {
            return OptionalLong.empty();
        }
    }
}
