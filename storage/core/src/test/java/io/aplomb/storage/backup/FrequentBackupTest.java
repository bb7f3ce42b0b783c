package io.aplomb.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.SlowTest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the decisions for the jobs that make a backup after each change. */
final class FrequentBackupTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    /** A Monday, at midnight. */
    private static final long START = Instant.parse("2026-11-02T00:00:00Z").toEpochMilli();

    private static final Destination VAULT =
            new Destination(
                    "vault",
                    new Destination.Access("/v", "", ""),
                    "me",
                    START,
                    true,
                    false,
                    new Attempts(START, 0, ""),
                    false);
    private static final Job FILES =
            job(
                    new Source.SharedVolume("files"),
                    Map.of("every", "5m", "keep-within", "6h", "keep-hourly", "48"));
    private static final Run BACKUP = new Run("1", Run.Kind.BACKUP, "vault", "main", "a", 1);

    private static Job job(Source source, Map<String, String> options) {
        return Job.create(new JobSettings("main", "id", source, "vault", options, START, false));
    }

    /** Adds a backup that takes a minute, and is named after the minute in which it begins. */
    private static Job backedUp(Job job, long minute, String problem) {
        return backedUp(job, minute, problem, 9);
    }

    private static Job backedUp(Job job, long minute, String problem, long sizeBytes) {
        long atMs = START + minute * MINUTE;
        Backup.Details details = new Backup.Details("", 0, "", "", "print", 0);
        Backup backup =
                new Backup(
                        Long.toString(minute),
                        "a",
                        atMs,
                        atMs + MINUTE,
                        sizeBytes,
                        0,
                        0,
                        details,
                        false,
                        Backup.Trial.NONE);
        return job.withBackup(backup, List.of())
                .withTrial(backup.snapshot(), atMs + MINUTE, problem);
    }

    private static Job backedUpAt(Job job, long... minutes) {
        Job result = job;
        for (long minute : minutes) {
            result = backedUp(result, minute, "");
        }
        return result;
    }

    private static Catalog catalog(Job job) {
        return Catalog.EMPTY.add(VAULT).add(job);
    }

    private static RestorePoint point(Job job, long timeMs) {
        return RestorePoint.of(job, List.of(), OptionalLong.of(timeMs)).orElseThrow();
    }

    @SlowTest
    @Test
    void retention_afterFiveWeeks_hasEachRecentBackupAndTheLastOfHoursDaysAndWeeks() {
        Job job = FILES;
        long lastMinute = 35 * 24 * 60 - 5;
        for (long minute = 0; minute <= lastMinute; minute += 5) {
            job = backedUp(job, minute, "");
        }
        List<Long> ages =
                job.backups().stream()
                        .map(each -> lastMinute - Long.parseLong(each.snapshot()))
                        .toList();

        assertThat(ages.stream().filter(age -> age <= 6 * 60)).hasSize(73);
        assertThat(ages.stream().filter(age -> age > 6 * 60 && age < 48 * 60))
                .hasSize(41)
                .allMatch(age -> age % 60 == 0);
        assertThat(ages.stream().filter(age -> age >= 48 * 60).map(age -> age / (24 * 60)))
                .containsExactly(21L, 14L, 7L, 6L, 5L, 4L, 3L, 2L);
    }

    @SlowTest
    @Test
    void retention_keepsTheBackupsAroundTheLargestDeletions_untilTheOldestBackupIsLater() {
        Job job = FILES;
        long sizeBytes = 1_000_000;
        for (long minute = 0; minute < 9 * 24 * 60; minute += 5) {
            // Small files come and go all the time. The accident is on the second day.
            sizeBytes += minute == 2_005 ? -50_000 : minute % 10 == 0 ? 200 : -100;
            job = backedUp(job, minute, "", sizeBytes);
            assertThat(job.backups()).hasSizeLessThanOrEqualTo(73 + 42 + 11 + 32);
            if (minute == 6 * 24 * 60) {
                assertThat(point(job, START + 2_003 * MINUTE).backups())
                        .map(Backup::snapshot)
                        .containsExactly("2000", "2005");
            }
        }

        assertThat(job.find("2000")).isEmpty();
    }

    @Test
    void gap_liesBetweenTwoVerifiedBackups_unlessTheFilesWereUnchanged() {
        Job quiet = backedUpAt(FILES, 0).withUnchanged("0", START + 10 * MINUTE);
        Job job = backedUpAt(backedUp(quiet, 15, "unreadable"), 20);

        assertThat(Gap.around(job, START + 7 * MINUTE)).isEqualTo(Gap.NONE);
        assertThat(Gap.around(job, START + 10 * MINUTE)).isEqualTo(Gap.NONE);
        assertThat(Gap.around(job, START + 15 * MINUTE))
                .isEqualTo(new Gap(START + 10 * MINUTE, START + 21 * MINUTE));
    }

    @Test
    void retention_afterAQuietNight_keepsTheBackupThatRestoresTheMorning() {
        Job job =
                job(
                        new Source.SharedVolume("files"),
                        Map.of(
                                "keep",
                                "1",
                                "keep-daily",
                                "0",
                                "keep-weekly",
                                "0",
                                "keep-within",
                                "1h"));

        assertThat(backedUpAt(job, 0, 5, 600, 605).backups())
                .map(Backup::snapshot)
                .containsExactly("5", "600", "605");
    }

    @Test
    void restoreToATime_addsTheBackupsUntilOneThatBeganAfterIt() {
        Job job = backedUpAt(backedUp(backedUpAt(FILES, 0, 5, 10), 15, "unreadable"), 20, 25);
        long duringABackup = START + 10 * MINUTE + 1;

        assertThat(point(job, START + 7 * MINUTE).backups())
                .map(Backup::snapshot)
                .containsExactly("5", "10");
        assertThat(point(job, duringABackup).backups())
                .map(Backup::snapshot)
                .containsExactly("5", "10", "20");
        assertThat(point(job, duringABackup).untilMs()).isEqualTo(duringABackup);
        assertThat(point(job, duringABackup).spec(List.of()))
                .isEqualTo(new RestoreSpec("main", "", duringABackup, List.of()));
        assertThat(point(job, START + DAY).untilMs()).isEqualTo(START + 25 * MINUTE);
        assertThat(
                        RestorePoint.of(job, List.of(), OptionalLong.empty())
                                .orElseThrow()
                                .spec(List.of()))
                .isEqualTo(new RestoreSpec("main", "25", 0, List.of()));
    }

    @Test
    void backup_whoseFilesAreUnchanged_standsForTheLaterTime() {
        Job job = backedUpAt(FILES, 0).withUnchanged("0", START + DAY);
        Catalog checked = catalog(job).withAlerts(Set.of(), START + DAY + 29 * MINUTE);

        assertThat(Schedule.isBackupDue(job, START + DAY + 4 * MINUTE)).isFalse();
        assertThat(Schedule.isBackupDue(job, START + DAY + 5 * MINUTE)).isTrue();
        assertThat(JobReport.of(checked, checked.jobs().getFirst()).problems()).isEmpty();
        assertThat(
                        catalog(job)
                                .withAlerts(Set.of(), START + DAY + 31 * MINUTE)
                                .jobs()
                                .getFirst()
                                .alerts()
                                .overdue())
                .isTrue();
        assertThat(point(backedUpAt(job, 2000), START + HOUR).backups())
                .map(Backup::snapshot)
                .containsExactly("0");
        assertThat(CatalogCodec.parseDescription(CatalogCodec.describe(job))).contains(job);
    }

    @Test
    void failures_ofAFrequentJob_alertAndDropTheParentOnlyIfTheyLast() {
        Catalog catalog = catalog(backedUpAt(FILES, 0));
        for (int failures = 1; failures <= 3; failures++) {
            Catalog next = catalog.begin(BACKUP).end(BACKUP, START + HOUR, "interrupted");

            assertThat(BackupEvent.between(catalog, next)).hasSize(failures == 3 ? 1 : 0);
            assertThat(next.jobs().getFirst().parent().isEmpty()).isEqualTo(failures == 3);
            assertThat(JobReport.of(next, next.jobs().getFirst()).problems()).hasSize(1);
            catalog = next;
        }
    }

    @Test
    void parent_afterAFailedTrial_isNone() {
        assertThat(backedUp(backedUpAt(FILES, 0), 5, "unreadable").parent()).isEmpty();
    }

    @Test
    void cleaning_followsTheBackupsOfAFrequentJobOnceADay() {
        Catalog running = catalog(FILES).begin(BACKUP);
        Catalog daily = catalog(job(new Source.SharedVolume("files"), Map.of())).begin(BACKUP);

        assertThat(running.end(BACKUP, START + HOUR, "").destinations().getFirst().needsCleaning())
                .isFalse();
        assertThat(running.end(BACKUP, START + DAY, "").destinations().getFirst().needsCleaning())
                .isTrue();
        assertThat(
                        running.end(BACKUP, START + HOUR, "killed")
                                .destinations()
                                .getFirst()
                                .needsCleaning())
                .isTrue();
        assertThat(daily.end(BACKUP, START + HOUR, "").destinations().getFirst().needsCleaning())
                .isTrue();
    }

    @Test
    void changedSecret_isReportedAndBackedUpAtOnce() {
        Job job = backedUpAt(job(new Source.Cluster(), Map.of()), 180);
        long nowMs = START + 4 * HOUR;
        Job changed = job.withChange(_ -> true, nowMs);

        assertThat(Schedule.isBackupDue(job.withChange(_ -> false, nowMs), nowMs)).isFalse();
        assertThat(Schedule.isBackupDue(changed, nowMs)).isTrue();
        assertThat(JobReport.of(catalog(changed), changed).problems())
                .containsExactly("a changed secret or certificate has no verified backup yet");
        assertThat(changed.withChange(_ -> true, nowMs + 1)).isEqualTo(changed);
        assertThat(catalog(changed).withAlerts(Set.of(), nowMs).jobs()).containsExactly(changed);
        assertThat(CatalogCodec.parseDescription(CatalogCodec.describe(changed))).contains(changed);
        assertThat(Schedule.isBackupDue(backedUpAt(changed, 241), nowMs + HOUR)).isFalse();
    }
}
