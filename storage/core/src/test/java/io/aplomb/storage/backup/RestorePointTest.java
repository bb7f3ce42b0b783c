package io.aplomb.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RestorePointTest {
    private static final Destination VAULT =
            new Destination(
                    "vault",
                    new Destination.Access("/v", "", ""),
                    "me",
                    0,
                    true,
                    false,
                    Attempts.NONE,
                    false);

    /** Begins at 100 and ends at 110, in the series 1. */
    private static final Backup BACKUP =
            new Backup(
                    "base",
                    "a",
                    100,
                    110,
                    9,
                    1,
                    0,
                    Backup.Details.NONE,
                    false,
                    new Backup.Trial(120, ""));

    private static final Job JOB =
            Job.create(
                            new JobSettings(
                                    "main",
                                    "id",
                                    new Source.Database("main"),
                                    "vault",
                                    Map.of(),
                                    0,
                                    true))
                    .withBackup(BACKUP, List.of());

    private static final List<Snapshot> LOG = List.of(log(1, 1, 200), log(1, 2, 300));

    private static Snapshot log(long series, long next, long untilMs) {
        Archive archive = new Archive(series, next, "", untilMs, Attempts.NONE);
        return new Snapshot(
                "log" + untilMs,
                untilMs,
                Snapshot.logTags(JOB, VAULT, archive, ""),
                List.of("/" + untilMs));
    }

    private static void assertPoint(
            List<Snapshot> all, OptionalLong targetMs, String backup, long timeMs, long untilMs) {
        RestorePoint point = RestorePoint.of(JOB, all, targetMs).orElseThrow();
        assertThat(point.spec(List.of()))
                .isEqualTo(new RestoreSpec("main", backup, timeMs, List.of()));
        assertThat(point.untilMs()).isEqualTo(untilMs);
    }

    @Test
    void periodThatCannotBeRestored_isListed_whileABackupPrecedesIt() {
        Archive first = new Archive(1, 1, "a", 60_000, Attempts.NONE);
        Archive broken = first.advanced("b", 90_000, false).advanced("c", 100_000, false);
        Backup next =
                new Backup(
                        "next",
                        "a",
                        110_000,
                        123_500,
                        9,
                        broken.series(),
                        3,
                        Backup.Details.NONE,
                        false,
                        new Backup.Trial(130_000, ""));
        Job job = JOB.with(broken.advanced("d", 200_000, true)).withBackup(next, List.of());
        List<Snapshot> all = List.of(log(1, 1, 60_000), log(broken.series(), 4, 200_000));

        assertThat(RestorePoint.of(job, all, OptionalLong.of(123_000)).orElseThrow().untilMs())
                .isEqualTo(60_000);
        assertThat(RestorePoint.of(job, all, OptionalLong.of(124_000)).orElseThrow().untilMs())
                .isEqualTo(124_000);
        assertThat(JobReport.gaps(job))
                .containsExactly("between 1970-01-01T00:01:00Z and 1970-01-01T00:02:04Z");
        assertThat(CatalogCodec.parseDescription(CatalogCodec.describe(job))).contains(job);
        assertThat(JobReport.gaps(JOB.with(broken)))
                .containsExactly("between 1970-01-01T00:01:00Z and the next backup");
        assertThat(JobReport.gaps(job.withOnly(List.of(next), name -> name))).isEmpty();
        assertThat(JobReport.gaps(JOB.with(first.advanced("b", 90_000, true)))).isEmpty();
    }

    @Test
    void latest_isTheEndOfTheLog() {
        assertPoint(LOG, OptionalLong.empty(), "", 0, 300);
    }

    @Test
    void target_isReachedAsFarAsTheLogGoes() {
        assertPoint(LOG, OptionalLong.of(250), "", 250, 250);
        assertPoint(LOG, OptionalLong.of(900), "", 300, 300);
    }

    @Test
    void logWithAGap_endsBeforeIt() {
        assertPoint(List.of(log(1, 1, 200), log(400, 2, 400)), OptionalLong.empty(), "", 200, 200);
    }

    @Test
    void backupWithoutALog_isCompleteOnlyUntilItsStart() {
        assertPoint(List.of(), OptionalLong.of(250), "base", 0, 100);
    }

    @Test
    void targetBeforeTheEndOfTheFirstBackup_hasNoPoint() {
        assertThat(RestorePoint.of(JOB, LOG, OptionalLong.of(105))).isEmpty();
    }

    @Test
    void backupWithoutAPosition_isNotComparedWithTheLog() {
        assertThat(JOB.with(new Archive(1, 1, "p", 200, Attempts.NONE)).continuedPositions())
                .isEmpty();
    }

    @Test
    void logOfAnotherJob_isNoGap() {
        Map<String, String> tags = new HashMap<>(log(400, 2, 400).tags());
        tags.put(Snapshot.JOB, "other");
        Snapshot foreign = new Snapshot("foreign", 400, tags, List.of("/400"));

        assertPoint(List.of(log(1, 1, 200), foreign), OptionalLong.empty(), "", 0, 200);
    }

    @Test
    void copyToAnotherRepository_hasOnlyOneBackup_underItsNewIdentifier() {
        assertThat(JOB.withOnly(List.of(BACKUP), id -> "copy-" + id).backups())
                .extracting(Backup::snapshot, Backup::details)
                .containsExactly(tuple("copy-base", Backup.Details.NONE));
    }

    @Test
    void takeOver_keepsOnlyTheWantedJobs_andADestinationThatHasOne() {
        Catalog catalog = Catalog.EMPTY.add(VAULT).add(JOB).add(JOB.imported("other", "vault"));
        JobSpec wanted = new JobSpec("main", "db:main", "vault", Map.of("keep", "3"));

        Catalog own = catalog.takenOver("vault", List.of(wanted), 500);

        assertThat(own.jobs())
                .extracting(Job::settings)
                .containsExactly(
                        new JobSettings(
                                "main",
                                "id",
                                new Source.Database("main"),
                                "vault",
                                wanted.options(),
                                500,
                                false));
        assertThat(own.takenOver("vault", List.of(), 600)).isEqualTo(own);
        assertThat(catalog.takenOver("vault", List.of(), 500)).isEqualTo(Catalog.EMPTY);
    }

    private static List<String> definitionAfterAnUpgrade(List<String> atTheBackup) {
        Job upgraded =
                JOB.withDefinition(
                        List.of("--port=1", "--major-version=18", "--program-directory=/new"));
        Snapshot base =
                new Snapshot("base0", 100, Snapshot.baseTags(JOB, VAULT, atTheBackup), List.of());
        Snapshot later =
                new Snapshot(
                        "later",
                        400,
                        Snapshot.baseTags(JOB, VAULT, upgraded.definition()),
                        List.of());
        return RestorePoint.of(upgraded, List.of(later, base), OptionalLong.of(250))
                .orElseThrow()
                .job()
                .definition();
    }

    @Test
    void backupBeforeAnUpgrade_isRestoredWithItsOwnPrograms() {
        assertThat(definitionAfterAnUpgrade(List.of("--port=1", "--major-version=15")))
                .containsExactly("--port=1", "--major-version=15");
        assertThat(
                        definitionAfterAnUpgrade(
                                List.of("--major-version=15", "--program-directory=/old")))
                .containsExactly("--port=1", "--major-version=15", "--program-directory=/old");
    }

    @Test
    void backupThatNamesNoPrograms_isRestoredWithThoseOfTheJob() {
        assertThat(definitionAfterAnUpgrade(List.of("--port=1"))).contains("--major-version=18");
    }

    @Test
    void backupsOfAnotherReading_reachOnlyTheSameJob_whileItIsImported() {
        Job empty = Job.create(JOB.settings());
        Catalog imported = Catalog.EMPTY.add(VAULT).add(empty);
        Catalog own = imported.withJob("main", job -> job.configured(Map.of(), 0));

        assertThat(imported.withImportedBackups(List.of(JOB, JOB)).jobs()).containsExactly(JOB);
        assertThat(own.withImportedBackups(List.of(JOB))).isEqualTo(own);
    }
}
