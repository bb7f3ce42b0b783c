package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.plan.Rebuild;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobSettings;
import io.aplomb.storage.backup.JobSpec;
import io.aplomb.storage.backup.LogChain;
import io.aplomb.storage.backup.RestorePoint;
import io.aplomb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class RebuildTest {
    private static final String FILE = FakePlatform.FILE + "backups: {to: /backups}\n";
    private static final long BACKUP_MS = Instant.parse("2026-12-24T02:00:00Z").toEpochMilli();

    @TempDir private Path directory;
    private FakeCluster cluster;
    private final List<String> printed = new ArrayList<>();
    private boolean confirmed = true;

    @BeforeEach
    void cleanMachines() throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("web")).resolve("server"), "");
        cluster = new FakeCluster("n1");
        cluster.data.backedUpSecrets.add("database-password");
    }

    private void rebuild(String yaml, Rebuild backups) throws Exception {
        applier(yaml).run(new ApplyRequest.Restore(backups));
    }

    private Applier applier(String yaml) throws IOException {
        printed.clear();
        cluster.log.clear();
        Source source =
                Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString());
        return new Applier(
                cluster,
                source,
                source.compile(source.contents().main()),
                new Applier.Options(_ -> confirmed, List.of(), true, false),
                printed::add);
    }

    private static Rebuild backups(long targetMs, String certificate) {
        Map<String, RestorePoint> points = new HashMap<>();
        Backup backup =
                new Backup(
                        "0a1b",
                        "old",
                        BACKUP_MS,
                        BACKUP_MS,
                        1,
                        0,
                        0,
                        Backup.Details.NONE,
                        false,
                        Backup.Trial.NONE);
        for (String name : List.of("state", "database", "files")) {
            Job job =
                    Job.create(
                            new JobSettings(
                                    name,
                                    name,
                                    io.aplomb.storage.backup.Source.parse("cluster").orElseThrow(),
                                    "",
                                    Map.of(),
                                    0,
                                    true));
            points.put(name, new RestorePoint(job, backup, LogChain.NONE, 0));
        }
        return new Rebuild(
                new Rebuild.Key("/backups", "password", "", ""),
                targetMs,
                points,
                Set.of("database-password"),
                certificate);
    }

    private void rebuild(String yaml) throws Exception {
        rebuild(yaml, backups(0, ""));
    }

    private void killRebuildAfter(String change) throws Exception {
        rebuild(FILE);
        int index = cluster.log.indexOf(change);
        cleanMachines();
        cluster.killedAfter = index;
        assertThatThrownBy(() -> rebuild(FILE)).isInstanceOf(FakeCluster.Killed.class);
        cluster.killedAfter = -1;
    }

    private String includedDirectory() {
        return Objects.requireNonNull(cluster.data.jobs.get("state"))
                .options()
                .getOrDefault("include", "");
    }

    private void assertConverged(String yaml) throws Exception {
        applier(yaml).apply();
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void cleanMachines_getTheDataBeforeTheApplications_andTheBackupsLast() throws Exception {
        rebuild(FILE);

        assertThat(cluster.log)
                .containsSubsequence(
                        "restore state",
                        "restore database",
                        "db create database",
                        "volume mount files",
                        "restore files",
                        "configure haproxy.cfg on n2",
                        "backup take over 3")
                .noneMatch(each ->
                        each.startsWith("backup destination")
                                || each.endsWith("database-password"));
        assertThat(printed)
                .contains(Applier.INDENT + "restore the database as of 2026-12-24T02:00:00Z");
        assertConverged(FILE);
    }

    @Test
    void copyForStaging_isMigratedAndMasked_andNoApplicationStarts() throws Exception {
        String yaml =
                FakePlatform.FILE.replace(
                        "./server",
                        "./server, release: ./migrate, mask: ./mask, environment: {KEY: '{secret:bank}'}");

        applier(yaml).restoreMasked(backups(0, "").ofDataOnly());

        // The restore of the state leaves the secrets that exist.
        assertThat(cluster.log)
                .noneMatch(each -> each.endsWith("database-password"))
                .containsSubsequence(
                        "secret set bank",
                        "restore state",
                        "restore database",
                        "restore files",
                        "run web.release",
                        "run web.mask");
        assertThat(Instance.all(new Observer(cluster).cib())).isEmpty();
        Source source = Source.read(directory.resolve("platform.yaml").toString());
        Map<String, String> mask =
                source.compile(source.contents().main()).masks().getFirst().parameters();
        String place = Objects.requireNonNull(mask.get("directory"));
        assertThat(cluster.releases)
                .anyMatch(each -> place.contains(each.substring("n1 ".length())));
    }

    @Test
    void filesLast_startsTheSiteFirst_andARepetitionWithoutItKeepsWhatTheSiteHasWritten()
            throws Exception {
        rebuild(FILE, backups(0, "").withFilesLast(true));

        assertThat(cluster.log)
                .containsSubsequence(
                        "restore database",
                        "configure haproxy.cfg on n2",
                        "restore files",
                        "backup take over 3");
        int restore = cluster.log.indexOf("restore files");
        assertConverged(FILE);

        cleanMachines();
        cluster.killedAfter = restore;
        assertThatThrownBy(() -> rebuild(FILE, backups(0, "").withFilesLast(true)))
                .isInstanceOf(FakeCluster.Killed.class);
        cluster.killedAfter = -1;
        // The fake refuses a restore that would overwrite the files of a running application.
        rebuild(FILE);

        assertThat(cluster.log).contains("restore files");
        assertConverged(FILE);
    }

    @Test
    void rebuild_killedAfterAnyChange_isFinishedByTheNext() throws Exception {
        rebuild(FILE);
        String expected = cluster.configuration();
        Map<String, JobSpec> jobs = cluster.data.jobs;
        int changes = cluster.log.size();
        for (int kill : Seeds.sample(changes)) {
            cleanMachines();
            cluster.killedAfter = kill;
            assertThatThrownBy(() -> rebuild(FILE)).isInstanceOf(FakeCluster.Killed.class);
            List<String> both = new ArrayList<>(cluster.log);
            cluster.killedAfter = -1;

            rebuild(FILE);

            both.addAll(cluster.log);
            assertThat(both).contains("restore state", "restore database", "restore files");
            assertThat(cluster.configuration()).isEqualTo(expected);
            assertThat(cluster.data.jobs).isEqualTo(jobs);
            assertConverged(FILE);
        }
    }

    @Test
    void rebuild_withoutConfirmation_showsItsPlanAndChangesNothing() {
        confirmed = false;

        assertThatThrownBy(() -> rebuild(FILE)).hasMessageContaining("--confirm rebuild");
        assertThat(printed).anyMatch(each -> each.contains("restore the shared files"));
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void livePlatform_isNotOverwritten() throws Exception {
        applier(FILE).apply();

        assertThatThrownBy(() -> rebuild(FILE)).hasMessageContaining("needs clean machines");
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void serverWithData_isNotOverwritten() {
        cluster.data.databaseData.add("n2:/data");

        assertThatThrownBy(() -> rebuild(FILE)).hasMessageContaining("n2:/data has data");
        assertThat(cluster.log).allMatch(each -> each.startsWith("cluster setup"));
    }

    @Test
    void interruptedRebuild_isContinuedNeitherByApplyNorToAnotherTime() throws Exception {
        killRebuildAfter("volume mount files");

        assertThatThrownBy(() -> applier(FILE).apply())
                .hasMessageContaining("repeat aplomb rebuild");
        assertThatThrownBy(() -> rebuild(FILE, backups(BACKUP_MS, "")))
                .hasMessageContaining("repeat the rebuild without --time");
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void rebuildWhoseReplicasAreStillCloned_isNotContinuedToAnotherTime() throws Exception {
        killRebuildAfter("db create database");

        assertThatThrownBy(() -> rebuild(FILE, backups(BACKUP_MS, "")))
                .hasMessageContaining("repeat the rebuild without --time");
    }

    @Test
    void completeRebuild_changesNothingWhenItIsRepeated() throws Exception {
        rebuild(FILE);

        rebuild(FILE);
        assertThat(cluster.log).isEmpty();
        assertThatThrownBy(() -> rebuild(FILE.replace("./server", "./old")))
                .hasMessageContaining("has been rebuilt already");
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void fileWithAnotherDestination_onlyReadsTheRepository() throws Exception {
        String moved = FILE.replace("/backups", "/new");

        rebuild(moved);

        String name = DataOperations.destination("/new");
        assertThat(cluster.log)
                .containsSubsequence("backup take over 0", "backup destination " + name);
        assertThat(cluster.data.jobs.values())
                .hasSize(3)
                .allMatch(each -> each.destination().equals(name));
        assertConverged(moved);
    }

    @Test
    void missingCertificate_isRestored_orElseReported() throws Exception {
        String tls = FILE.replace("2.100}", "2.100, tls: {certificate: /etc/site.pem}}");
        cluster.lacking.add("/etc/site.pem");

        assertThatThrownBy(() -> rebuild(tls)).hasMessageContaining("lacks the certificate");
        rebuild(tls, backups(0, "PEM"));

        assertThat(cluster.log).filteredOn("create /etc/site.pem"::equals).hasSize(2);
    }

    @Test
    void filesEvery_changesOnlyTheJobOfTheFiles() throws Exception {
        String frequent = FILE.replace("/backups", "/backups, files-every: 30m");

        applier(frequent).apply();

        assertThat(List.of("database", "files", "state"))
                .extracting(name -> Objects.requireNonNull(cluster.data.jobs.get(name)))
                .extracting(job -> job.options().get("every"))
                .containsExactly("1d", "30m", "1d");
        assertConverged(frequent);
    }

    @Test
    void bandwidth_limitsEveryJob_untilItLeavesTheFile() throws Exception {
        String limited = FILE.replace("/backups", "/backups, bandwidth: 512");

        applier(limited).apply();
        assertThat(cluster.data.jobs.values())
                .extracting(each -> each.options().get("bandwidth"))
                .containsExactly("512", "512", "512");
        assertConverged(limited);

        applier(FILE).apply();
        assertThat(cluster.data.jobs.values())
                .extracting(each -> each.options().get("bandwidth"))
                .containsExactly("off", "off", "off");
    }

    @Test
    void newRelease_isGivenToTheBackups_whichApplyDoesNotAwait() throws Exception {
        applier(FILE).apply();
        String before = includedDirectory();
        Files.writeString(directory.resolve("web/server"), "two");
        cluster.log.clear();

        applier(FILE).apply();

        assertThat(cluster.log)
                .containsSubsequence("READY n2 n2-8080", "backup set state")
                .doesNotContain("backup run state");
        String after = includedDirectory();
        assertThat(after).isNotEqualTo(before);
        assertThat(cluster.releases)
                .contains("n2 " + Path.of(after).getFileName())
                .doesNotContain("n2 " + Path.of(before).getFileName());
    }
}
