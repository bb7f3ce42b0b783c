package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.plan.Step;
import io.aplomb.sites.model.Item;
import io.aplomb.storage.backup.JobSpec;
import io.aplomb.testkit.Seeds;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests whole runs of {@code aplomb apply} on a {@link FakeCluster}, which checks each change. */
@Execution(ExecutionMode.CONCURRENT)
class ApplierTest {
    private static final String SMALL =
            """
            name: portal
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, n3: 192.0.2.13, w: 192.0.2.14}
            witness: w
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [n1, n2], files: web, command: ./server}
            database: {engine: postgresql, on: [n1, n2]}
            """;
    private static final String BACKUPS = SMALL + "backups: {to: /backups, keep: 3}\n";
    private static final String TWO_SITES =
            SMALL
                    + """
                    recovery-site: {name: far, machines: {r1: 198.51.100.1}, address: 198.51.100.100, applications: r1, database: r1}
                    """;

    private static final String EVERYTHING =
            BACKUPS
                    +
"""
files: {on: [n1, n2], disk: /bricks, mount: /srv/documents}
recovery-site: {name: far, machines: {r1: 198.51.100.1}, address: 198.51.100.100, applications: r1, database: r1}
""";

    @TempDir private Path directory;
    private FakeCluster cluster = new FakeCluster("n1");
    private final List<String> printed = new ArrayList<>();
    private final Set<String> confirmed = new HashSet<>();

    @BeforeEach
    void writeFirstVersion() throws IOException {
        release("one");
    }

    private void release(String text) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("web")).resolve("server"), text);
    }

    /** Applies a file, and returns the descriptions of the steps. */
    private List<String> apply(String yaml) throws Exception {
        printed.clear();
        cluster.log.clear();
        Source source =
                Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString());
        Platform site = source.contents().siteOf(cluster.snapshot().self()).orElseThrow();
        Applier.Options options =
                new Applier.Options(
                        each -> confirmed.contains(each.name()), List.of(), true, false);
        new Applier(cluster, source, source.compile(site), options, printed::add).apply();
        return printed.stream()
                .filter(line -> line.startsWith("["))
                .map(line -> line.replaceAll("^\\[.*?] | \\([0-9a-f]{16}\\)$", ""))
                .toList();
    }

    private void assertConverged(String yaml) throws Exception {
        assertThat(apply(yaml)).isEmpty();
        assertThat(cluster.log).isEmpty();
        assertThat(printed).noneMatch(line -> line.startsWith("Warning"));
        assertThat(cluster.serversInMaintenance()).isEmpty();
    }

    @Test
    void movingSessions_isSwitchedOffAndOn() throws Exception {
        apply(SMALL);
        for (String yaml :
                List.of(SMALL.replace("postgresql,", "postgresql, move-sessions: false,"), SMALL)) {
            assertThat(apply(yaml)).singleElement().asString().contains("haproxy.cfg");
            assertConverged(yaml);
        }
    }

    @Test
    void removingVcl_keepsItsWayToTheApplications_untilItHasStopped() throws Exception {
        Files.writeString(directory.resolve("own.vcl"), "vcl 4.1;");
        apply(SMALL.replace("100}", "100, vcl: own.vcl}"));
        Source source =
                Source.read(
                        Files.writeString(directory.resolve("platform.yaml"), SMALL).toString());
        Desired desired = source.compile(source.contents().main());
        List<Step.Configure> steps =
                Plan.of(desired, new Observer(cluster).observe(desired), false).steps().stream()
                        .filter(Step.Configure.class::isInstance)
                        .map(Step.Configure.class::cast)
                        .toList();

        assertThat(steps)
                .map(Step.Configure::file)
                .containsExactly("haproxy.cfg", "default.vcl", "haproxy.cfg");
        assertThat(steps.getFirst().text())
                .contains("frontend origin")
                .doesNotContain("backend cache");
        assertThat(steps.getLast().text()).doesNotContain("frontend origin");
        apply(SMALL);
        assertConverged(SMALL);
    }

    @Test
    void emptyMachines_getThePlatform_andASecondRunChangesNothing() throws Exception {
        assertThat(apply(SMALL))
                .containsExactly(
                        "form the cluster portal of n1, n2, n3, with w as the witness",
                        "close the internal ports to other hosts",
                        "generate the secret database-password",
                        "create the account app-web (63388) on n1",
                        "create the account app-web (63388) on n2",
                        "give n1:/srv/aplomb/access-log to the account aplomb",
                        "give n2:/srv/aplomb/access-log to the account aplomb",
                        "copy web to n1",
                        "copy web to n2",
                        "set up the database on n1, n2",
                        "wait for the database's replicas",
                        "install haproxy.cfg on n1, n2",
                        "start web-n1-8080",
                        "start web-n2-8080",
                        "update haproxy.cfg on n1, n2",
                        "add the address 192.0.2.100");
        assertThat(printed).contains("web is at http://192.0.2.100/");
        assertConverged(SMALL);
    }

    @Test
    void newVersion_replacesOneInstanceAtATime_andKeepsThePreviousReleases() throws Exception {
        apply(SMALL);
        release("two");
        apply(SMALL);
        release("three");

        assertThat(apply(SMALL))
                .containsExactly(
                        "copy web to n1",
                        "copy web to n2",
                        "drain, update and check web-n1-8080",
                        "compare the errors of web-n1-8080 with the previous version's",
                        "drain, update and check web-n2-8080");
        assertThat(cluster.releases).hasSize(6);
        assertConverged(SMALL);
    }

    @Test
    void unhealthyVersion_reachesOnlyOneInstance_andIsRolledBack() throws Exception {
        apply(SMALL);
        String before = cluster.configuration();

        assertThatThrownBy(() -> apply(SMALL.replace("./server", "./broken")))
                .hasMessageContainingAll(
                        "cannot drain, update and check web-n1-8080",
                        "after 120 s",
                        "have been rolled back");

        assertThat(cluster.log).noneMatch(line -> line.contains("n2-8080"));
        assertThat(cluster.configuration()).isEqualTo(before);
        assertConverged(SMALL);
    }

    @Test
    void failedStep_quotesTheBugsOfBalancersDuringTheRun() throws Exception {
        apply(SMALL);
        cluster.bugs.put("n1", new ProxyStatus.Bugs(9, 1_000, "RecentError (Relay.java:1)"));
        cluster.bugs.put("n2", new ProxyStatus.Bugs(1, 3_000_000, "OldError (Relay.java:2)"));

        assertThatThrownBy(() -> apply(SMALL.replace("./server", "./broken")))
                .hasMessageContaining(
                        "the load balancer on n1 has met a bug in Aplomb: RecentError (Relay.java:1)")
                .hasMessageNotContaining("OldError");
    }

    @Test
    void failedStart_isReportedOnce_whileItIsRetried() throws Exception {
        apply(SMALL);

        assertThatThrownBy(() -> apply(SMALL.replace("./server", "./crashing")))
                .hasMessageContaining("after 120 s");

        assertThat(printed)
                .filteredOn(line -> line.contains("exited with status 2"))
                .singleElement()
                .asString()
                .endsWith("it has 120 s in all to become healthy");
    }

    @Test
    void hardErrorOfTheAgent_endsTheWait() throws Exception {
        apply(SMALL);
        long beforeMs = cluster.nowMs();

        assertThatThrownBy(() -> apply(SMALL.replace("./server", "./absent")))
                .hasMessageContainingAll(
                        "web-n1-8080 cannot start", "no such program", "have been rolled back");

        assertThat(cluster.nowMs() - beforeMs).isLessThan(120_000);
        assertConverged(SMALL);
    }

    @Test
    void failedChangeOfTheDestination_restoresTheJobs() throws Exception {
        apply(BACKUPS);
        Map<String, JobSpec> before = Map.copyOf(cluster.data.jobs);
        confirmed.add("backups");
        for (String refused :
                List.of(
                        "backup remove state",
                        "backup create state cluster --to platform-"
                                + HexFormat.of().toHexDigits("/other".hashCode()))) {
            cluster.refused = refused;

            assertThatThrownBy(() -> apply(BACKUPS.replace("/backups", "/other")))
                    .hasMessageContaining("have been rolled back");

            assertThat(cluster.data.jobs).isEqualTo(before);
            assertConverged(BACKUPS);
        }
    }

    @Test
    void backups_killedAfterAnyChange_getTheDestinationOfTheNextFile() throws Exception {
        String other = BACKUPS.replace("/backups", "/other");
        apply(SMALL);
        apply(other);
        Map<String, JobSpec> expected = cluster.data.jobs;
        int changes = cluster.log.size();
        confirmed.add("backups");
        for (int i : Seeds.sample(changes)) {
            cluster = new FakeCluster("n1");
            apply(SMALL);
            kill(i, BACKUPS);
            apply(other);
            assertThat(cluster.data.jobs).isEqualTo(expected);
        }
    }

    @Test
    void refusedDestination_isCreatedOnceItsCauseIsRemoved() throws Exception {
        apply(SMALL);
        cluster.refused = "backup destination";
        assertThatThrownBy(() -> apply(BACKUPS)).hasMessageContaining("refused by the test");
        cluster.refused = "nothing";
        // The command leaves the repository if another node cannot reach it.
        cluster.data.foreignRepositories.add("/backups");
        assertThatThrownBy(() -> apply(BACKUPS)).hasMessageContaining("config file already exists");
        cluster.data.foreignRepositories.clear();

        apply(BACKUPS);

        assertThat(cluster.data.jobs).containsOnlyKeys("database", "state");
    }

    @Test
    void removedBackups_needTheirName_andAJobMayBeGoneAlready() throws Exception {
        apply(BACKUPS);
        cluster.data.jobs.remove("state");

        assertThatThrownBy(() -> apply(SMALL)).hasMessageContaining("--confirm backups");
        assertThat(cluster.log).isEmpty();

        confirmed.add("backups");
        apply(SMALL);

        assertThat(cluster.data.jobs).isEmpty();
        assertConverged(SMALL);
    }

    @Test
    void mysql_isBackedUp() throws Exception {
        apply(BACKUPS.replace("postgresql", "mysql"));

        assertThat(cluster.data.jobs).containsOnlyKeys("database", "state");
    }

    @Test
    void changedAlertsAndTiming_areAppliedOnce() throws Exception {
        apply(SMALL);
        for (String keys :
                List.of(
                        "alerts: {mail: a@example.org, webhook: 'https://example.org/{secret:hook}'}",
                        "alerts: {mail: [b@example.org, a@example.org], mail-server: 'mail:25'}",
                        "alerts: {mail: a@example.org}",
                        "timing: fast",
                        "")) {
            assertThat(apply(SMALL + keys)).isNotEmpty();
            assertConverged(SMALL + keys);
        }
    }

    @Test
    void serviceOnAnotherPort_isPlannedAsAnInterruption() throws Exception {
        String service = SMALL.replace("files: web, command: ./server", "service: 'web@main'");
        apply(service);
        assertConverged(service);
        Source source =
                Source.read(
                        Files.writeString(
                                        directory.resolve("platform.yaml"),
                                        service.replace("service:", "port: 81, service:"))
                                .toString());
        Desired desired = source.compile(source.contents().main());

        assertThat(Plan.of(desired, new Observer(cluster).observe(desired), false).changes())
                .map(Step::description)
                .contains("restart web-n1, which interrupts the service");
    }

    @Test
    void databaseAddedAgain_getsItsOptions() throws Exception {
        String options = SMALL.replace("postgresql,", "postgresql, options: {max-lag: 3},");
        apply(options);
        confirmed.add("db:database");
        apply(SMALL.replaceFirst("database: .*\n", ""));

        assertThat(apply(options)).contains("set the options of the database");
    }

    @Test
    void removedDatabase_leavesNoEntryInTheJournal() throws Exception {
        apply(
                SMALL.replace(
                        "postgresql,",
                        "postgresql, options: {max-lag: 3}, settings: {work_mem: 8MB},"));
        assertThat(operationsInSets()).hasSize(3);
        confirmed.add("db:database");

        apply(SMALL.replaceFirst("database: .*\n", ""));

        assertThat(operationsInSets()).isEmpty();
    }

    private List<PlatformOperation> operationsInSets() throws IOException {
        return new Observer(cluster)
                .journal().entries().values().stream()
                        .map(Journal.Entry::operation)
                        .filter(PlatformOperation.InSet.class::isInstance)
                        .toList();
    }

    @Test
    void lateFailure_undoesTheEarlierSteps() throws Exception {
        apply(SMALL);
        String before = cluster.configuration();
        var files = cluster.files();
        cluster.refused = "backup create state";

        assertThatThrownBy(() ->
                        apply(
                                SMALL.replace(
                                                "[n1, n2], files",
                                                "[n1, n2, n3], environment: {A: b}, files")
                                        + "alerts: {mail: a@example.org}\nbackups: {to: /backups}\n"))
                .hasMessageContaining("have been rolled back");

        assertThat(cluster.configuration().replace("    <alerts/>\n", "")).isEqualTo(before);
        assertThat(cluster.files())
                .containsAllEntriesOf(files)
                .containsEntry("n3", Map.of("haproxy.cfg", ""));
        assertThat(cluster.log).contains("backup remove database");
        assertConverged(SMALL);
    }

    @Test
    void firstRun_killedAfterAnyChange_isFinishedByTheNext() throws Exception {
        apply(SMALL);
        String expected = cluster.configuration();
        int changes = cluster.log.size();
        for (int i : Seeds.sample(changes)) {
            cluster = new FakeCluster("n1");
            killAndResume(i, SMALL);
            assertThat(cluster.configuration()).isEqualTo(expected);
        }
    }

    @SlowTest
    @Test
    void mainSiteWithAllData_killedAfterAnyChange_isFinishedByTheNext() throws Exception {
        assertEachKillIsRepaired(() -> {
            FakeCluster main = new FakeCluster("n1");
            main.data.peer = "198.51.100.1";
            return main;
        });
        assertThat(cluster.data.backedUp).containsOnly("database", "files", "state");
        assertThat(cluster.configuration()).contains("files-clone", "documents-clone", "rsc_order");
    }

    @Test
    void recoverySite_killedAfterAnyChange_isFinishedByTheNext() throws Exception {
        assertEachKillIsRepaired(() -> {
            FakeCluster recovery = new FakeCluster("r1");
            recovery.active = false;
            recovery.data.peer = "192.0.2.11";
            return recovery;
        });
        assertThat(cluster.data.items).containsKey(new Item(Item.Kind.DATABASE, "database"));
    }

    private void assertEachKillIsRepaired(Supplier<FakeCluster> empty) throws Exception {
        cluster = empty.get();
        apply(EVERYTHING);
        FakeCluster expected = cluster;
        for (int i : Seeds.sample(expected.log.size())) {
            cluster = empty.get();
            kill(i, EVERYTHING);
            apply(EVERYTHING);
            assertThat(apply(EVERYTHING)).isEmpty();
            assertThat(cluster.configuration()).isEqualTo(expected.configuration());
            assertThat(cluster.journal).isEqualTo(expected.journal);
            assertThat(cluster.data.items).isEqualTo(expected.data.items);
            assertThat(cluster.data.backedUp).isEqualTo(expected.data.backedUp);
        }
    }

    @Test
    void volumeWithoutItsMounts_isFinished_alsoIfTheNextFileHasOtherMachines() throws Exception {
        String shared = SMALL + "files: {on: [n1, n2], disk: /bricks, mount: /srv/documents}\n";
        String moved = shared.replace("[n1, n2], files", "[n2, n3], files");
        apply(shared);
        int created = cluster.log.indexOf("volume create files");
        for (int change : List.of(created, created + 1)) {
            cluster = new FakeCluster("n1");
            kill(change, shared);
            apply(moved);
            assertThat(Definition.find(new Observer(cluster).cib(), Desired.MOUNTS))
                    .contains(Desired.mounts(List.of("n2", "n3")));
            assertConverged(moved);
        }
    }

    @Test
    void jobOfTheAdministrator_isAConflict_andSurvivesTheRollback() throws Exception {
        apply(SMALL);
        JobSpec own = new JobSpec("state", "cluster", "vault", Map.of());
        cluster.data.jobs.put("state", own);

        assertThatThrownBy(() -> apply(BACKUPS))
                .hasMessageContainingAll("the job exists", "have been rolled back");

        assertThat(cluster.data.jobs).isEqualTo(Map.of("state", own));
    }

    @Test
    void rollout_killedAfterAnyChange_isFinishedByTheNext() throws Exception {
        apply(SMALL);
        release("two");
        apply(SMALL);
        int changes = cluster.log.size();
        for (int i : Seeds.sample(changes)) {
            release("version " + i);
            killAndResume(i, SMALL);
        }
    }

    @Test
    void interruptedRollout_isFinishedAlsoIfTheNextFileAddsAnInstance() throws Exception {
        apply(SMALL);
        release("two");
        apply(SMALL);
        int returned = cluster.log.indexOf("READY n1 n1-8080");
        release("three");
        kill(returned - 1, SMALL);
        String grown = SMALL.replace("[n1, n2], files", "[n1, n2, n3], files");

        apply(grown);

        assertConverged(grown);
    }

    private void kill(int change, String yaml) {
        cluster.killedAfter = change;
        assertThatThrownBy(() -> apply(yaml)).isInstanceOf(FakeCluster.Killed.class);
        cluster.killedAfter = -1;
    }

    private void killAndResume(int change, String yaml) throws Exception {
        kill(change, yaml);
        apply(yaml);
        assertConverged(yaml);
    }

    @Test
    void movedApplication_startsBeforeTheBalancersChange_andStopsAfterwards() throws Exception {
        apply(SMALL);
        String moved = SMALL.replace("[n1, n2], files", "[n2, n3], files");

        assertThat(apply(moved))
                .containsExactly(
                        "update the firewall",
                        "create the account app-web (63388) on n3",
                        "give n3:/srv/aplomb/access-log to the account aplomb",
                        "copy web to n3",
                        "install haproxy.cfg on n3",
                        "start web-n3-8080",
                        "update haproxy.cfg on n2",
                        "update haproxy.cfg on n3",
                        "change the address 192.0.2.100",
                        "update haproxy.cfg on n1",
                        "stop and remove web-n1-8080",
                        "remove haproxy.cfg on n1",
                        "remove the former ports and hosts from the firewall");
        assertConverged(moved);
    }

    @Test
    void newParameter_isAppliedOnce() throws Exception {
        apply(SMALL.replace("files: web, ", ""));

        assertThat(apply(SMALL)).contains("drain, update and check web-n2-8080");
        assertConverged(SMALL);
    }

    @Test
    void otherPort_isReachedWithoutAnOutage() throws Exception {
        apply(SMALL);
        String changed = SMALL.replace("files: web", "files: web, port: 9000");

        assertThat(apply(changed))
                .startsWith("update the firewall", "start web-n1-9000")
                .endsWith(
                        "stop and remove web-n2-8080",
                        "remove the former ports and hosts from the firewall");
        assertConverged(changed);
    }

    @Test
    void startsThatWereInterruptedTogether_areAllChecked() throws Exception {
        apply(SMALL);
        cluster.journal = cluster.journal.withPending("web-n1-8080").withPending("web-n2-8080");

        assertThat(apply(SMALL))
                .containsExactly(
                        "finish the interrupted change of web-n1-8080",
                        "finish the interrupted change of web-n2-8080");
        assertConverged(SMALL);
    }

    @Test
    void witness_canBeAddedLater() throws Exception {
        apply(SMALL.replace(", w: 192.0.2.14", "").replace("witness: w\n", ""));

        assertThat(apply(SMALL))
                .containsExactly("admit 192.0.2.14 to the internal ports", "add w as the witness");
        assertConverged(SMALL);
    }

    @Test
    void newMachineAndReplica_areOneEditEach() throws Exception {
        apply(SMALL);
        String grown =
                SMALL.replace("w: 192", "n4: 192.0.2.15, w: 192")
                        .replace("on: [n1, n2]}", "on: [n1, n2, n4]}");

        assertThat(apply(grown))
                .containsExactly(
                        "admit 192.0.2.15 to the internal ports",
                        "add n4 to the cluster",
                        "add a replica on n4",
                        "wait for the database's replicas");
        assertConverged(grown);
    }

    @Test
    void sickInstance_isReplacedFirst_soTheHealthyOneKeepsServing() throws Exception {
        apply(SMALL);
        cluster.sick.add("web-n2-8080");
        release("two");

        assertThatThrownBy(() -> apply(SMALL))
                .hasMessageContaining("cannot drain, update and check web-n2-8080");
        assertThat(cluster.log).noneMatch(line -> line.contains("n1-8080"));
    }

    @Test
    void lastServingInstance_isNotTakenAway() throws Exception {
        String two = SMALL.replace("[n1, n2], files", "[n1, n2], port: 9000, files");
        apply(two);
        cluster.sick.add("web-n2-9000");
        cluster.journal = cluster.journal.withPending("web-n1-9000");

        assertThatThrownBy(() -> apply(two))
                .hasMessageContaining("web-n1-9000 is the only instance of web that serves");
    }

    @Test
    void removedDatabase_needsItsName_beforeAnyChange() throws Exception {
        apply(SMALL);
        String without = SMALL.replaceFirst("database: .*\n", "");

        assertThatThrownBy(() -> apply(without))
                .hasMessageContainingAll("the database on n1, n2 stops", "--confirm db:database");
        assertThat(cluster.log).isEmpty();

        confirmed.add("db:database");
        assertThat(apply(without))
                .endsWith(
                        "remove the database from the cluster",
                        "remove the former ports and hosts from the firewall");
        assertConverged(without);
    }

    @Test
    void foreignConfiguration_isReplacedOnlyByName_andOtherwiseLeftAlone() throws Exception {
        cluster.files.put("n2", new HashMap<>(Map.of("haproxy.cfg", "listen mine\n")));
        cluster.files.put("n3", new HashMap<>(Map.of("haproxy.cfg", "listen mine\n")));

        assertThatThrownBy(() -> apply(SMALL)).hasMessageContaining("--confirm n2:haproxy.cfg");

        confirmed.add("n2:haproxy.cfg");
        apply(SMALL);
        assertThat(cluster.files()).containsEntry("n3", Map.of("haproxy.cfg", "listen mine\n"));
    }

    @Test
    void impossibleChanges_areAllReported_andNothingChanges() throws Exception {
        apply(SMALL);
        cluster.lacking.add("mariadbd");
        cluster.offline.add("w");

        assertThatThrownBy(() ->
                        apply(
                                SMALL.replace("postgresql, on: [n1, n2]", "mariadb, on: [n1, n3]")
                                        .replace("  web:", "  shop:")
                                        .replace(".13", ".33")))
                .hasMessageContainingAll(
                        "cannot be changed to '--engine mariadb",
                        "shop-n1-8080 needs port 8080, which web-n1-8080 uses",
                        "n3 has the address 192.0.2.13 in the cluster",
                        "w is unreachable",
                        "n1 lacks the package mariadb-server");
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void disabledInstance_staysDisabled_andBlocksOnlyItsOwnChange() throws Exception {
        apply(SMALL);
        cluster.pcs(List.of("resource", "disable", "web-n2-8080"));

        assertThat(apply(SMALL)).isEmpty();
        release("two");
        assertThatThrownBy(() -> apply(SMALL)).hasMessageContaining("web-n2-8080 is disabled");
    }

    @Test
    void sharedFiles_areMountedBeforeAnInstanceStarts_andUnmountedAfterItStops() throws Exception {
        String shared = SMALL + "files: {on: [n1, n2], disk: /bricks, mount: /srv/documents}\n";
        apply(shared);
        assertConverged(shared);
        String moved = shared.replace("[n1, n2], files", "[n2, n3], files");
        String mounts = "change the machines that mount the shared files";

        assertThat(apply(moved))
                .containsSubsequence(
                        mounts, "start web-n3-8080", "stop and remove web-n1-8080", mounts);
        assertConverged(moved);
    }

    @Test
    void secondApplication_getsItsOwnAccountCopyAndDatabase_andTheFirstKeepsItsData()
            throws Exception {
        apply(SMALL);
        String two =
                SMALL.replace(
                        "database:",
                        "  my-blog: {on: n1, files: web, command: ./server, port: 81, path: /b}\ndatabase:");

        assertThatThrownBy(() -> apply(two))
                .hasMessageContainingAll("'database: portal'", "--confirm database:web");
        assertThat(cluster.log).isEmpty();

        String kept = two.replace("web: {", "web: {database: portal, ");
        assertThat(apply(kept))
                .containsSubsequence(
                        "generate the secret database-password-my_blog",
                        "copy web to n1",
                        "create the database my_blog and its owner",
                        "start my-blog-n1-81")
                .noneMatch(step -> step.contains("web-n"));
        assertThat(cluster.configuration()).contains("app-my-blog", "DATABASE_USER=my_blog");
        assertConverged(kept);
    }

    @Test
    void sharedFiles_areDividedByApplication_andAnOwnerNeedsConfirmation() throws Exception {
        String shared = SMALL + "files: {on: [n1, n2], disk: /bricks, mount: /srv/documents}\n";
        assertThat(apply(shared))
                .containsSubsequence(
                        "give n1:/srv/documents to the account root",
                        "give n1:/srv/documents/web to the account app-web",
                        "start web-n1-8080");
        assertThat(cluster.configuration()).contains("FILES=/srv/documents/web ");
        String owned =
                shared.replace("disk:", "owner: www, disk:").replace("web: {", "web: {user: www, ");

        assertThatThrownBy(() -> apply(owned)).hasMessageContaining("--confirm files:owner");

        confirmed.add("files:owner");
        apply(owned);
        assertThat(cluster.configuration()).contains("FILES=/srv/documents ");
        assertConverged(owned);
    }

    @Test
    void mainSite_sharesItsDataOnceItIsLinked() throws Exception {
        apply(TWO_SITES);
        assertThat(printed).contains("Note: next, apply the file on r1, for the recovery site");
        cluster.data.peer = "198.51.100.1";

        apply(TWO_SITES);

        assertThat(cluster.log)
                .containsSubsequence(
                        "site add database database",
                        "site add secret database-password",
                        "site add resource web-n2-8080",
                        "site set {entry-address=192.0.2.100}");
        assertConverged(TWO_SITES);
    }

    @Test
    void recoverySite_linksFirst_andThenDefinesInstancesThatDoNotStart() throws Exception {
        cluster = new FakeCluster("r1");
        cluster.active = false;
        assertThat(apply(EVERYTHING))
                .containsExactly(
                        "form the cluster far of r1",
                        "close the internal ports to other hosts",
                        "link this site to n1");
        Source source = Source.read(directory.resolve("platform.yaml").toString());
        Plan plan =
                Plan.of(
                        source.compile(source.contents().sites().getLast()),
                        new Observer(cluster)
                                .observe(source.compile(source.contents().sites().getLast())),
                        false);

        assertThat(plan.changes())
                .map(Step::description)
                .noneMatch(each -> each.startsWith("create the empty file"))
                .containsSubsequence(
                        "copy the database on r1",
                        "add web-r1-8080",
                        "run web-r1-8080 only while this site is active");
        assertThat(plan.changes())
                .filteredOn(each -> each.description().equals("add web-r1-8080"))
                .singleElement()
                .asString()
                .contains("target-role", "Stopped");
    }
}
