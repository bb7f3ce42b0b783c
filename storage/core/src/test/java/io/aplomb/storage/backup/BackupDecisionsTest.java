package io.aplomb.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BackupDecisionsTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    /** A Monday, at the default time of a backup. */
    private static final long START = Instant.parse("2026-11-02T02:00:00Z").toEpochMilli();

    private static final Destination VAULT =
            new Destination(
                    "vault",
                    new Destination.Access("/v", "s", "h"),
                    "me",
                    START,
                    true,
                    false,
                    Attempts.NONE,
                    false);
    private static final Set<Source> SERVED = Set.of(new Source.Database("main"));
    private static final Map<String, String> ONLY_ONE =
            Map.of("keep", "1", "keep-daily", "0", "keep-weekly", "0");

    private static Job job(Map<String, String> options) {
        return Job.create(
                new JobSettings(
                        "main", "id", new Source.Database("main"), "vault", options, START, false));
    }

    private static Job backedUp(Job job, String snapshot, long atMs, String problem) {
        Backup backup =
                new Backup(
                        snapshot,
                        "a",
                        atMs,
                        atMs + 1,
                        9,
                        job.archive().series(),
                        job.archive().next(),
                        new Backup.Details(
                                "extra-" + snapshot,
                                3,
                                "at-" + snapshot,
                                job.settings().text(JobOption.INCLUDE),
                                "",
                                0),
                        false,
                        Backup.Trial.NONE);
        return job.withBackup(backup, List.of("--engine=postgresql"))
                .withTrial(snapshot, atMs + 2, problem);
    }

    private static List<String> kept(Job job) {
        return job.backups().stream().map(Backup::snapshot).toList();
    }

    private static Catalog catalog(Job job) {
        return Catalog.EMPTY.add(VAULT).add(job);
    }

    private static Run run(Run.Kind kind, String node) {
        return new Run(kind + node, kind, "vault", kind == Run.Kind.CLEAN ? "" : "main", node, 1);
    }

    @Test
    void retention_whileTrialsFailForAYear_keepsTheLastVerifiedBackup() {
        Job job = backedUp(job(ONLY_ONE), "good", START, "");
        for (int day = 1; day <= 365; day++) {
            job = backedUp(job, "bad" + day, START + day * DAY, "the server does not start");
        }
        assertThat(kept(job)).containsExactly("good", "bad364", "bad365");
        assertThat(kept(backedUp(job, "new", START + 366 * DAY, ""))).containsExactly("new");
    }

    @Test
    void retention_withTheDefaults_keepsTheNewestAndTheLastOfDaysAndWeeks() {
        Job job = job(Map.of());
        for (int i = 0; i < 4 * 35; i++) {
            job = backedUp(job, i / 4 + "." + i % 4, START + i * 6L * HOUR, "");
        }
        assertThat(String.join(" ", kept(job)))
                .isEqualTo(
                        "13.3 20.3 27.3 28.3 29.3 30.3 31.3 32.3 33.1 33.2 33.3 34.0 34.1 34.2 34.3");
    }

    @Test
    void retention_whenALaterTrialFails_keepsThatBackupButDoesNotCountIt() {
        Job job =
                backedUp(job(ONLY_ONE), "only", START, "")
                        .withTrial("only", START + HOUR, "unreachable");
        assertThat(kept(job)).containsExactly("only");
        assertThat(job.lastVerified()).isEmpty();
        assertThat(Schedule.isBackupDue(job, START + HOUR)).isTrue();
    }

    @Test
    void anotherIncludedDirectory_needsABackupAtOnce() {
        Job job = backedUp(job(Map.of("include", "/one")), "first", START, "");
        assertThat(Schedule.isBackupDue(job, START + HOUR)).isFalse();

        job = job.configured(Map.of("include", "/two"), START + HOUR);
        assertThat(Schedule.isBackupDue(job, START + HOUR)).isTrue();
        assertThat(Schedule.lacksIncluded(backedUp(job, "bad", START + HOUR, "unreadable")))
                .isTrue();

        job =
                CatalogCodec.parseDescription(
                                CatalogCodec.describe(backedUp(job, "second", START + HOUR, "")))
                        .orElseThrow();
        assertThat(Schedule.isBackupDue(job, START + 2 * HOUR)).isFalse();
    }

    private static Snapshot base(Job job, String id, String owner, long timeMs) {
        Map<String, String> tags = new HashMap<>(Snapshot.tags(job, VAULT, Snapshot.Kind.BASE));
        tags.put(Snapshot.OWNER, owner);
        return new Snapshot(id, timeMs, tags, List.of("/base"));
    }

    @Test
    void unneeded_includesTheSnapshotOfAFailedDump_butNoneOfOthers() {
        Job job = backedUp(job(ONLY_ONE), "good", START, "");
        Snapshot failed = base(job, "failed", "me", START + 1);
        List<Snapshot> all =
                List.of(
                        base(job, "good1234", "me", START),
                        base(job, "extra-good1234", "me", START),
                        failed,
                        base(job, "rehearsed", "original", START + 1),
                        new Snapshot("manual", 0, Map.of(), List.of("/")));
        assertThat(Retention.unneeded(job, VAULT, all)).containsExactly(failed);
        assertThat(Retention.unneeded(job.imported("main", "vault"), VAULT, all)).isEmpty();
    }

    @Test
    void unneeded_keepsTwoDescriptions_andWhatAnotherClusterWroteSinceTheImport() {
        Job job = job(ONLY_ONE);
        Map<String, String> tags = Snapshot.descriptionTags(job);
        List<Snapshot> all =
                List.of(
                        new Snapshot("second", 2, tags, List.of()),
                        new Snapshot("first", 1, tags, List.of()),
                        new Snapshot("third", 3, tags, List.of()),
                        base(job, "before", "original", START - 1),
                        base(job, "since", "original", START));

        assertThat(Retention.unneeded(job, VAULT, all))
                .extracting(Snapshot::id)
                .containsExactly("first", "before");
    }

    @Test
    void retention_backupThatFailedALaterTrial_displacesNoneThatNeverPassed() {
        Job failed = backedUp(backedUp(job(ONLY_ONE), "a", START, "bad"), "b", START + 5, "bad");
        List<Backup> all = new ArrayList<>(failed.backups());
        all.addAll(
                backedUp(job(ONLY_ONE), "c", START + 9, "").withTrial("c", START, "bad").backups());

        assertThat(Retention.kept(all, failed.settings())).hasSize(3);
    }

    private static Snapshot log(Job job, long next, long timeMs, String origin) {
        Archive archive = new Archive(0, next, "", START + next, Attempts.NONE);
        return new Snapshot(
                origin, timeMs, Snapshot.logTags(job, VAULT, archive, origin), List.of("/1"));
    }

    @Test
    void logChain_keepsEqualNamesOfTwoOrigins_inTheirOrderIfTheClockGoesBack() {
        Job job = backedUp(job(Map.of()), "b", START, "");
        List<Snapshot> all = List.of(log(job, 1, 20, "old"), log(job, 2, 10, "new"));
        OptionalLong endOfTheFirst = OptionalLong.of(START + 1);

        assertThat(Retention.unneeded(job, VAULT, all)).isEmpty();
        assertThat(LogChain.of(job, job.backups().getFirst(), all, endOfTheFirst).snapshots())
                .isEqualTo(all);
    }

    private static Job archived(Job job, List<Snapshot> all, boolean continues, String... files) {
        long atMs = START + all.size() * MINUTE;
        Archive next = job.archive().advanced("p" + all.size(), atMs, continues);
        all.add(
                new Snapshot(
                        "log" + all.size(),
                        atMs,
                        Snapshot.logTags(job, VAULT, next, "wal"),
                        List.of(files)));
        return job.with(next);
    }

    @Test
    void logChain_skipsSupersededSnapshots_andEndsAtTheTargetOrAtAGap() {
        List<Snapshot> all = new ArrayList<>();
        Job job = backedUp(archived(job(Map.of()), all, false, "/0"), "b", START, "");
        job =
                archived(
                        archived(archived(job, all, true, "/1"), all, true, "/1", "/2"),
                        all,
                        true,
                        "/2",
                        "/3");
        job = archived(archived(job, all, true, "/3", "/4"), all, false, "/9");
        Backup backup = job.backups().getFirst();

        LogChain whole = LogChain.of(job, backup, all, OptionalLong.empty());
        assertThat(whole.snapshots())
                .extracting(Snapshot::id)
                .containsExactly("log2", "log3", "log4");
        assertThat(whole.position()).isEqualTo("p4");
        assertThat(
                        LogChain.of(job, backup, all, OptionalLong.of(START + 2 * MINUTE + 1))
                                .snapshots())
                .extracting(Snapshot::id)
                .containsExactly("log2", "log3");
        assertThat(Retention.unneeded(job, VAULT, all))
                .extracting(Snapshot::id)
                .containsExactly("log0", "log1", "log5");
        assertThat(Schedule.isBackupDue(job, START + HOUR)).as("after a gap").isTrue();
    }

    private static boolean endsEarly(Job job, List<Snapshot> all) {
        Backup backup = job.backups().getLast();
        return LogChain.of(job, backup, all, OptionalLong.empty()).endsEarly(job, backup, all);
    }

    @Test
    void logChain_endsEarly_atAGapOrWithoutItsLastSnapshot() {
        List<Snapshot> all = new ArrayList<>();
        Job job = backedUp(archived(job(Map.of()), all, false, "/0"), "b", START, "");
        assertThat(endsEarly(job, all)).isFalse();
        job = archived(archived(job, all, true, "/1"), all, true, "/2");
        assertThat(endsEarly(job, all)).isFalse();
        assertThat(endsEarly(job, all.subList(0, 2))).isTrue();

        job = archived(job, all, false, "/9");
        assertThat(endsEarly(job, all)).isTrue();
        assertThat(endsEarly(job.imported("main", "vault"), all)).isTrue();
        assertThat(endsEarly(backedUp(job, "c", START + HOUR, ""), all)).isFalse();
    }

    @Test
    void importedJob_isNotTakenOverByAChangeOfOptions() {
        Job imported = job(Map.of()).imported("main", "vault");
        Job changed = imported.configured(Map.of("scratch-directory", "/srv"), START);
        assertThat(changed.settings().text(JobOption.SCRATCH_DIRECTORY)).isEqualTo("/srv");
        assertThat(changed.settings().imported()).isTrue();
        assertThat(changed.configured(Map.of(), START).settings().imported()).isFalse();
    }

    @Test
    void schedule_followsTheTimeOfDay_andMakesUpForMissedBackupsOnce() {
        assertThat(Schedule.isBackupDue(job(Map.of()), START + 1)).isFalse();
        assertThat(Schedule.isBackupDue(job(Map.of()), START + MINUTE)).isTrue();
        Job job = backedUp(job(Map.of()), "first", START + 5 * HOUR, "");
        assertThat(Schedule.isBackupDue(job, START + DAY - 1)).isFalse();
        assertThat(Schedule.isBackupDue(job, START + DAY)).isTrue();
        assertThat(
                        Schedule.isBackupDue(
                                backedUp(job, "late", START + 9 * DAY + HOUR, ""),
                                START + 9 * DAY + 2 * HOUR))
                .isFalse();
        assertThat(Schedule.isBackupDue(job.configured(Map.of("every", "off"), START), START + DAY))
                .isFalse();
        assertThat(Schedule.isBackupDue(job.imported("main", "vault"), START + DAY)).isFalse();
    }

    @Test
    void run_ofALostNode_isEndedAndRepeated_andItsLateResultIsIgnored() {
        Run lost = run(Run.Kind.BACKUP, "a");
        Run next = run(Run.Kind.BACKUP, "b");
        Catalog running = catalog(job(Map.of())).begin(lost);
        assertThat(running.begin(next).runs()).containsExactly(lost);

        Catalog ended = running.endAbandoned(each -> each.node().equals("a"), START);
        assertThat(ended.begin(next).runs()).containsExactly(next);
        assertThat(ended.end(lost, START + 1, "")).isEqualTo(ended);
        assertThat(Schedule.isCleaningDue(ended, ended.destinations().getFirst(), START)).isTrue();
        assertThat(Schedule.isBackupDue(ended.jobs().getFirst(), START + 1)).isFalse();
        assertThat(Schedule.isBackupDue(ended.jobs().getFirst(), START + MINUTE)).isTrue();
    }

    @Test
    void cleaning_excludesEveryOtherRun() {
        Run cleaning = run(Run.Kind.CLEAN, "a");
        for (Run.Kind kind : Run.Kind.values()) {
            assertThat(catalog(job(Map.of())).begin(run(kind, "b")).obstacle(cleaning)).isPresent();
            assertThat(catalog(job(Map.of())).begin(cleaning).obstacle(run(kind, "b"))).isPresent();
        }
        assertThat(
                        catalog(job(Map.of()))
                                .begin(run(Run.Kind.BACKUP, "a"))
                                .obstacle(run(Run.Kind.ARCHIVE, "a")))
                .isEmpty();
    }

    @Test
    void removal_ofAJobOrADestination_endsOnlyItsOwnRuns() {
        Destination spare =
                new Destination(
                        "spare", VAULT.access(), "me", 0, true, false, Attempts.NONE, false);
        Run backup = run(Run.Kind.BACKUP, "a");
        Run cleaning = new Run("id", Run.Kind.CLEAN, "spare", "", "a", 1);
        Catalog both = catalog(job(Map.of())).add(spare).begin(backup).begin(cleaning);

        assertThat(both.destination("vault")).contains(VAULT);
        assertThat(both.destination("spare")).contains(spare);
        assertThat(both.withoutJob("main").runs()).containsExactly(cleaning);
        assertThat(both.withoutDestination("vault")).isEqualTo(both);
        assertThat(both.withoutDestination("spare"))
                .isEqualTo(catalog(job(Map.of())).begin(backup));
    }

    @Test
    void secret_isInUseAsAKeyOrAsCredentials() {
        Catalog catalog = Catalog.EMPTY.add(VAULT);

        assertThat(catalog.encryptedWith("backup-vault-key")).contains(VAULT);
        assertThat(catalog.encryptedWith("s")).isEmpty();
        assertThat(catalog.usersOf("backup-vault-key")).containsExactly("vault");
        assertThat(catalog.usersOf("s")).containsExactly("vault");
        assertThat(catalog.usersOf("other")).isEmpty();
    }

    @Test
    void series_endsWhenItsDatabaseIsReplaced_orArchivingIsSwitchedOff() {
        Job job = job(Map.of()).with(Archive.NONE.advanced("p", START, false));
        Catalog catalog = catalog(job);

        assertThat(catalog.restartArchives(new Source.Database("other"))).isEqualTo(catalog);
        assertThat(catalog.restartArchives(new Source.Database("main")))
                .isEqualTo(catalog(job(Map.of())));
        assertThat(job.configured(Map.of("keep", "2"), START).archive()).isEqualTo(job.archive());
        assertThat(job.configured(Map.of("archive-every", "off"), START).archive())
                .isEqualTo(Archive.NONE);
    }

    @Test
    void series_afterAGap_isALaterOne_evenIfTheClockGoesBack() {
        Archive archive = Archive.NONE.advanced("p", START, false);

        assertThat(archive.advanced("q", START - HOUR, false).series()).isEqualTo(START + 1);
    }

    @Test
    void backup_withoutATrial_isNotVerified() {
        Backup untried =
                new Backup("b", "a", 1, 2, 9, 0, 0, Backup.Details.NONE, false, Backup.Trial.NONE);

        assertThat(job(Map.of()).withBackup(untried, List.of()).lastVerified()).isEmpty();
    }

    @Test
    void divergedBackup_isNoLongerContinued_butIsRestoredIfThereIsNoOther() {
        Job lost = backedUp(job(Map.of()), "only", START, "").withLost(Set.of("at-only"));

        assertThat(lost.continuedPositions()).isEmpty();
        assertThat(lost.baseFor(START + 1).map(Backup::snapshot)).contains("only");
    }

    @Test
    void lock_isAbandonedOnlyIfItsOwnerIsGone() {
        RepositoryLock lock = new RepositoryLock("a", 7, START);
        assertThat(lock.isAbandoned(RepositoryLock.Owner.RUNNING, START + 100 * DAY)).isFalse();
        assertThat(lock.isAbandoned(RepositoryLock.Owner.EXITED, START)).isTrue();
        assertThat(lock.isAbandoned(RepositoryLock.Owner.OFFLINE, START + 5 * MINUTE)).isFalse();
        assertThat(lock.isAbandoned(RepositoryLock.Owner.OFFLINE, START + 7 * MINUTE)).isTrue();
        assertThat(lock.isAbandoned(RepositoryLock.Owner.UNKNOWN, START + 29 * MINUTE)).isFalse();
        assertThat(lock.isAbandoned(RepositoryLock.Owner.UNKNOWN, START + 31 * MINUTE)).isTrue();
    }

    private static List<BackupEvent.Kind> events(Catalog before, Catalog after) {
        return BackupEvent.between(before, after).stream().map(BackupEvent::kind).toList();
    }

    @Test
    void alert_dependsOnTheAgeOfTheLastVerifiedBackup_evenIfNoRunEverFails() {
        Catalog fresh =
                catalog(
                        backedUp(
                                backedUp(job(Map.of()), "good", START, ""),
                                "unverified",
                                START + DAY,
                                "damaged"));
        assertThat(fresh.withAlerts(Set.of(), START + 2 * DAY)).isEqualTo(fresh);

        Catalog overdue = fresh.withAlerts(Set.of(), START + 2 * DAY + 1);
        assertThat(events(fresh, overdue)).containsExactly(BackupEvent.Kind.OVERDUE);
        assertThat(events(overdue, overdue.withAlerts(Set.of(), START + 3 * DAY))).isEmpty();
        assertThat(JobReport.of(overdue, overdue.jobs().getFirst()).problems())
                .containsExactly("overdue: the last verified backup is of 2026-11-02T02:00:00Z");
        Catalog current =
                overdue.withJob("main", job -> backedUp(job, "new", START + 3 * DAY, ""))
                        .withAlerts(Set.of(), START + 3 * DAY);
        assertThat(events(overdue, current)).containsExactly(BackupEvent.Kind.CURRENT);
    }

    @Test
    void alert_isSentForALateArchive_andForAGap() {
        Catalog archiving = catalog(job(Map.of()).with(Archive.NONE.advanced("p", START, false)));
        assertThat(events(archiving, archiving.withAlerts(SERVED, START + 5 * MINUTE))).isEmpty();
        assertThat(events(archiving, archiving.withAlerts(SERVED, START + 6 * MINUTE)))
                .containsExactly(BackupEvent.Kind.ARCHIVE_LATE);
        assertThat(
                        events(
                                archiving,
                                archiving.withJob(
                                        "main",
                                        job ->
                                                job.with(
                                                        job.archive()
                                                                .advanced("q", START + 1, false)))))
                .containsExactly(BackupEvent.Kind.ARCHIVE_GAP);
    }

    private static List<String> problems(Catalog catalog) {
        return JobReport.of(catalog, catalog.job("main").orElseThrow()).problems();
    }

    @Test
    void alert_forAServedSetWhoseLogWasNeverArchived_isSentAlthoughNoRunHasFailed() {
        Catalog idle = catalog(job(Map.of("every", "off")));
        assertThat(idle.withAlerts(Set.of(), START).withAlerts(Set.of(), START + DAY))
                .isEqualTo(idle);

        Catalog served = idle.withAlerts(SERVED, START + DAY);
        assertThat(problems(served.withAlerts(SERVED, START + DAY + 5 * MINUTE))).isEmpty();
        Catalog late = served.withAlerts(SERVED, START + DAY + 6 * MINUTE);
        assertThat(events(served, late)).containsExactly(BackupEvent.Kind.ARCHIVE_LATE);
        assertThat(problems(late)).containsExactly("the log is not archived");
    }

    @Test
    void alert_forAServedSetWithAnImportedJob_lastsUntilItsLogIsArchived() {
        Catalog imported = catalog(job(Map.of()).imported("main", "vault"));
        assertThat(imported.withAlerts(Set.of(), START)).isEqualTo(imported);
        Catalog late = imported.withAlerts(SERVED, START);
        assertThat(events(imported, late)).containsExactly(BackupEvent.Kind.ARCHIVE_LATE);
        assertThat(problems(late)).singleElement().asString().endsWith("aplomb backup adopt main");

        Catalog own =
                late.withJob("main", it -> it.configured(Map.of(), START))
                        .withAlerts(SERVED, START + 1);
        assertThat(events(late, own)).isEmpty();
        Catalog resumed =
                own.withJob("main", it -> it.with(Archive.NONE.advanced("p", START, false)))
                        .withAlerts(SERVED, START + 2);
        assertThat(events(own, resumed)).containsExactly(BackupEvent.Kind.ARCHIVE_RESUMED);

        Job replacement = job(Map.of()).imported("new", "vault").configured(Map.of(), START);
        assertThat(problems(late.add(replacement).withAlerts(SERVED, START + 1))).isEmpty();
    }

    @Test
    void backup_withWritesThatAFailoverHasLost_isAlertedAndReplaced_andNotRestoredByDefault() {
        Job archiving = job(Map.of()).with(Archive.NONE.advanced("p", START, false));
        Job job = backedUp(backedUp(archiving, "old", START, ""), "new", START + HOUR, "");
        assertThat(job.continuedPositions()).containsOnly("at-old", "at-new");
        assertThat(Schedule.isBackupDue(job, START + 2 * HOUR)).isFalse();

        Job lost = job.withLost(Set.of("at-new"));
        assertThat(events(catalog(job), catalog(lost)))
                .containsExactly(BackupEvent.Kind.ARCHIVE_GAP);
        assertThat(problems(catalog(lost)))
                .singleElement()
                .asString()
                .contains("a failover has lost");
        assertThat(Schedule.isBackupDue(lost, START + 2 * HOUR)).isTrue();
        assertThat(lost.baseFor(Long.MAX_VALUE).map(Backup::snapshot)).contains("old");
        assertThat(problems(catalog(backedUp(lost, "next", START + 2 * HOUR, "")))).isEmpty();
    }

    @Test
    void backup_thatDependsOnDamagedData_isNotVerifiedUntilThatIsStoredAgain() {
        Job job =
                backedUp(
                        backedUp(backedUp(job(Map.of()), "a", START, ""), "b", START + 5, ""),
                        "c",
                        START + 9,
                        "failed");
        Job damaged = job.withExamined(Map.of("a", false, "b", true, "c", true));
        assertThat(damaged.backups())
                .extracting(Backup::isVerified)
                .containsExactly(false, true, false);
        assertThat(BackupEvent.between(catalog(job), catalog(damaged)))
                .containsExactly(
                        new BackupEvent(
                                BackupEvent.Kind.DAMAGED,
                                "main",
                                "these backups depend on damaged data, and are no longer verified: a"));
        assertThat(damaged.withExamined(Map.of("a", true))).isEqualTo(job);
    }

    @Test
    void codec_keepsEveryField() {
        Job job =
                backedUp(
                        backedUp(
                                job(ONLY_ONE).with(Archive.NONE.advanced("p", START, false)),
                                "a",
                                START,
                                ""),
                        "b",
                        START + 5,
                        "bad");
        Catalog catalog =
                catalog(job.withLost(Set.of("at-a")))
                        .withDestination("vault", it -> it.withDamaged(true))
                        .add(
                                job(Map.of())
                                        .imported("waiting", "vault")
                                        .configured(Map.of(), START));
        for (Run.Kind kind : List.of(Run.Kind.BACKUP, Run.Kind.ARCHIVE, Run.Kind.CLEAN)) {
            catalog = catalog.begin(run(kind, "a")).end(run(kind, "a"), START, "failed " + kind);
        }
        catalog =
                catalog.add(job.imported("other", "vault"))
                        .begin(run(Run.Kind.RESTORE, "b"))
                        .withAlerts(SERVED, START + 9 * DAY);
        assertThat(CatalogCodec.decode(CatalogCodec.encode(catalog))).isEqualTo(catalog);
        assertThat(CatalogCodec.parseDescription(CatalogCodec.describe(job))).contains(job);
        assertThat(CatalogCodec.parseDescription("")).isEmpty();
    }

    @Test
    void sourcesAndLocations_areParsedStrictly() {
        for (String text :
                List.of("cluster", "db:main", "volume:files", "a,b:/srv/x y", "db:/srv")) {
            assertThat(Source.parse(text).map(Source::label)).contains(text);
        }
        assertThat(List.of("main", "a:srv", "a:/", "a:/srv/..", ":/srv"))
                .allMatch(text -> Source.parse(text).isEmpty());
        assertThat(Location.parse("s3:https://host/b/p?bucket-lookup=dns&region=fr-par"))
                .contains(
                        new Location.S3(
                                "https://host/b/p",
                                Optional.of("fr-par"),
                                Optional.of(Location.BucketLookup.DNS)));
        assertThat(Location.parse("s3:https://host/b"))
                .contains(new Location.S3("https://host/b", Optional.empty(), Optional.empty()));
        assertThat(Location.parse("sftp:me@[::1]:2222:/b"))
                .contains(new Location.Sftp("me", "::1", 2222, "/b"));
        assertThat(new Location.Rest("https://host/b").withLogin("me:a b@:/\n"))
                .contains("https://me:a%20b%40%3A%2F@host/b");
        assertThat(
                        List.of(
                                "backups",
                                "sftp:me@-oProxy:/b",
                                "s3:https://key:secret@host/b",
                                "s3:https://host/b?region=a&region=b",
                                "s3:https://host/b?bucket-lookup=host",
                                "s3:https://host/b?region=",
                                "rest:https://user:secret@host/b",
                                "rclone:x"))
                .allMatch(text -> Location.parse(text).isEmpty());
    }
}
