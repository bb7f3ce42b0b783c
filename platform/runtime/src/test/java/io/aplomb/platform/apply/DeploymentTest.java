package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.MaintenancePages;
import io.aplomb.platform.plan.Origin;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.WrittenFiles;
import io.aplomb.platform.release.SourceTree;
import io.aplomb.testkit.Seeds;
import io.aplomb.testkit.SlowTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests builds, release commands, workers, jobs and rollbacks on a {@link FakeCluster}. */
@Execution(ExecutionMode.CONCURRENT)
class DeploymentTest {
    private static final String FILE =
            """
            name: shop
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, n3: 192.0.2.13}
            entry: {address: 192.0.2.100, on: [n1, n2]}
            applications:
              web:
                on: [n1, n2]
                files: web
                build: make
                release: ./migrate
                command: ./server
                workers: {mail: ./mail}
                jobs: {clean: {schedule: "0 3 * * *", command: ./clean}}
            """;
    private static final String WITH_DATABASE =
            FILE + "database: {engine: postgresql, on: [n1, n2]}\n";

    @TempDir private Path directory;
    private FakeCluster cluster = new FakeCluster("n1");
    private String lockFile = "one";
    private final List<String> printed = new ArrayList<>();

    private List<String> apply(String yaml, int version) throws Exception {
        printed.clear();
        cluster.log.clear();
        cluster.applications.ended.clear();
        Path web = Files.createDirectories(directory.resolve("web"));
        Files.writeString(web.resolve("server"), "version " + version);
        Files.writeString(web.resolve("lock"), lockFile);
        Source source =
                Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString());
        source = source.on(cluster, source.contents().main());
        new Applier(
                        cluster,
                        source,
                        source.compile(source.contents().main()),
                        new Applier.Options(_ -> false, List.of(), true, false),
                        printed::add)
                .apply();
        return printed.stream()
                .filter(line -> line.startsWith("["))
                .map(line -> line.replaceAll("^\\[.*?] | \\(\\w+\\)$", ""))
                .toList();
    }

    private Rollout rollout() {
        return new Rollout(cluster, "web", printed::add);
    }

    @Test
    void newVersion_isBuiltAndReleased_beforeAnyInstanceChanges() throws Exception {
        apply(FILE, 1);
        assertThat(apply(FILE, 2))
                .containsSubsequence(
                        "build web on n1",
                        "build web on n2",
                        "run the release command of web on n1",
                        "change web.worker-mail.n1",
                        "change web.worker-mail.n2",
                        "check web.worker-mail.n1, web.worker-mail.n2",
                        "drain, update and check web-n1-8080",
                        "change web.job-clean");
        assertThat(printed).containsOnlyOnce(Applier.INDENT + "output of web.release");
        assertThat(apply(FILE, 2)).isEmpty();
        assertThat(cluster.log).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "make, exit 3, cannot build web on n1, have been rolled back",
        "./migrate, exit 3, the command exited with status 3, whatever they have done stays",
        "./mail, ./broken, web.worker-mail.n1 does not keep running, whatever they have done stays",
        "./server, ./faulty, the new version has failed, whatever they have done stays"
    })
    void failingPart_leavesTheOldVersion(
            String part, String replacement, String message, String outcome) throws Exception {
        apply(FILE, 1);
        String before = cluster.configuration();
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> apply(FILE.replace(part, replacement), 2))
                    .hasMessageContainingAll(message, outcome);
        }
        assertThat(cluster.configuration()).isEqualTo(before);
        assertThat(cluster.applications.history.of("web")).hasSize(1);
        assertThat(apply(FILE, 1)).isEmpty();
    }

    @Test
    void refusedWrite_ofAFailingVersion_isNamedWithTheKeys() throws Exception {
        apply(FILE, 1);
        cluster.applications.print(
                "server-8080", "Error: EACCES: permission denied, open 'uploads/a.png'");

        for (String program : List.of("./broken", "./faulty")) {
            assertThatThrownBy(() -> apply(FILE.replace("./server", program), 2))
                    .hasMessageContainingAll(
                            "web could not write uploads/a.png", "'shared'", "'scratch'");
        }
    }

    @Test
    void filesInAnEarlierRelease_stopApply_untilTheirDirectoryIsShared() throws Exception {
        apply(FILE, 1);
        List<String> releases = List.of("/srv/aplomb/releases/0123456789abcdef/web");
        cluster.applications.written.put(
                "n2",
                List.of(new WrittenFiles("web", releases, 3, List.of("uploads/a.png"), Map.of())));
        assertThatThrownBy(() -> apply(FILE, 2))
                .hasMessageContainingAll(
                        "n2: uploads/a.png", "n2: 2 more", "'shared'", "--confirm written:web");
        assertThat(cluster.log).isEmpty();

        cluster.applications.written.put(
                "n2", List.of(new WrittenFiles("web", releases, 0, List.of(), Map.of())));
        String shared =
                FILE.replace("    build:", "    shared: uploads\n    build:")
                        + "files: {on: [n1, n2, n3], disk: /srv/bricks, mount: /srv/shared}\n";
        assertThat(apply(shared, 2))
                .containsSubsequence(
                        "build web on n2",
                        "keep the files that web has written into earlier releases on n2",
                        "prepare the shared directories of web",
                        "run the release command of web on n1",
                        "drain, update and check web-n2-8080",
                        "keep the last files that web has written into earlier releases on n2");

        cluster.applications.written.clear();
        assertThat(apply(shared, 2)).isEmpty();
    }

    @Test
    void writableHome_stopsApplyIfItHasEntries_andIsClosedAfterTheRollout() throws Exception {
        apply(FILE, 1);
        cluster.applications.openHomes.put("n2", List.of(".n8n"));
        assertThatThrownBy(() -> apply(FILE, 2))
                .hasMessageContainingAll("n2: ~/.n8n", "--confirm written:web");
        assertThat(cluster.log).isEmpty();

        cluster.applications.openHomes.put("n2", List.of());
        assertThat(apply(FILE, 2))
                .containsSubsequence(
                        "drain, update and check web-n2-8080",
                        "make the top of the home directory of web read-only on n2");
    }

    @Test
    void rollback_letsTheFormerContainersCreateFilesAgain() throws Exception {
        String file =
                FILE.replace("files: web", "image: example.org/web@sha256:" + "0".repeat(64))
                        .replace("    build: make\n", "");
        apply(file, 1);
        cluster.applications.written.put(
                "n2", List.of(new WrittenFiles("web", List.of("/former"), 0, List.of(), Map.of())));

        assertThatThrownBy(() -> apply(file.replace("./migrate", "exit 3"), 1))
                .hasMessageContaining("exited with status 3");

        assertThat(printed)
                .contains("[rollback] let the containers of web on n2 create files again");
    }

    @Test
    void failingVersion_isDeployed_ifTheFileTurnsTheComparisonOff() throws Exception {
        apply(FILE, 1);

        apply(
                FILE.replace("./server", "./faulty")
                        .replace("    build:", "    compare-errors: false\n    build:"),
                2);

        assertThat(cluster.applications.history.of("web")).hasSize(2);
    }

    @Test
    void errors_thatTheBalancerAttributesToAClient_undoNoRollout() throws Exception {
        apply(FILE, 1);
        cluster.errorsAreProvoked = true;

        apply(FILE.replace("./server", "./faulty"), 2);

        assertThat(cluster.applications.history.of("web")).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"./server, server-8080", "./mail, worker-mail"})
    void programThatDoesNotStart_isReportedWithTheEndOfItsLog(String part, String source)
            throws Exception {
        apply(FILE, 1);
        cluster.applications.print(source, "no module named \u001b[31mshop");
        assertThatThrownBy(() -> apply(FILE.replace(part, "./broken"), 1))
                .hasMessageContainingAll("the end of its log on n1:", "no module named shop");
    }

    @Test
    void build_followsTheVariables_butNotThePort() throws Exception {
        String first = FILE + "    environment: {API_URL: first}\n";
        String second = first.replace("first", "second");
        apply(first, 1);
        assertThat(apply(second, 1)).contains("build web on n1", "build web on n2");
        assertThat(apply(second, 1)).isEmpty();
        assertThat(apply(second + "    port: 8090\n", 1))
                .isNotEmpty()
                .noneMatch(step -> step.startsWith("build"));
    }

    @Test
    void applicationWithAHost_isReportedUnderThatName() throws Exception {
        apply(FILE + "    host: shop.example.org\n", 1);
        assertThat(printed).contains("web is at http://shop.example.org/");
    }

    @Test
    void fileServers_changeFirst_alsoInARollback() throws Exception {
        String yaml = FILE + "    static: {/assets: public}\n";
        String step = "drain, update and check web";
        apply(yaml, 1);

        assertThat(apply(yaml, 2)).containsSubsequence(step + ".static-n2-9080", step + "-n1-8080");
        assertThat(apply(yaml, 2)).isEmpty();
        rollout().rollBack(Optional.empty());
        assertThat(printed).containsSubsequence(step + ".static-n2-9080", step + "-n1-8080");
    }

    @ParameterizedTest
    @CsvSource({"1s, 50", "2m, 70"})
    void longRequest_isAwaitedForTheInstalledTimeout(String timeout, int requestS)
            throws Exception {
        apply(FILE + "    timeout: " + timeout + "\n", 1);
        cluster.requestMs = requestS * 1000L;

        apply(FILE, 2);

        assertThat(printed).noneMatch(line -> line.contains("cut off"));
    }

    @Test
    void rollback_leavesUnchangedResourcesAlone() throws Exception {
        apply(FILE, 1);
        apply(FILE.replace("./mail", "./post"), 1);
        printed.clear();
        rollout().rollBack(Optional.empty());
        assertThat(printed.subList(0, printed.size() - 1))
                .containsExactly(
                        "change web.worker-mail.n1",
                        "change web.worker-mail.n2",
                        "check web.worker-mail.n1, web.worker-mail.n2");
    }

    @Test
    void interruptedReleaseCommand_isAwaitedAndRepeated_alsoFromAnotherMachine() throws Exception {
        apply(FILE, 1);
        apply(FILE, 2);
        cluster.killedAfter = cluster.log.indexOf("run web.release");
        assertThatThrownBy(() -> apply(FILE, 3)).isInstanceOf(FakeCluster.Killed.class);
        cluster.killedAfter = -1;

        assertThat(apply(FILE.replace("[n1, n2]\n", "[n2, n1]\n"), 3))
                .startsWith("run the release command of web on n2");
        assertThat(cluster.applications.ended).containsExactly("web.release", "web.release");
    }

    @Test
    void databaseThatARestoreHasRemoved_isCreatedAndMigratedAgain() throws Exception {
        String file =
                FILE.replace("    files: web", "    database: [shop, queue]\n    files: web")
                        + "database: {engine: postgresql, on: [n1, n2]}\n";
        apply(file, 1);
        assertThat(apply(file, 1)).isEmpty();

        cluster.data.otherDatabases.clear();

        assertThat(apply(file, 1))
                .containsExactly(
                        "create the database queue for shop",
                        "run the release command of web on n1");
        assertThat(apply(file, 1)).isEmpty();
    }

    @Test
    void maintenance_outlastsApply_andReachesANewBalancer() throws Exception {
        apply(FILE, 1);
        MaintenanceSwitch maintenance = new MaintenanceSwitch(cluster, "web");
        maintenance.on("Back at noon".getBytes(StandardCharsets.UTF_8));
        assertThat(apply(FILE, 1)).isEmpty();
        assertThat(printed).anyMatch(line -> line.contains("app maintenance web off"));

        String grown = FILE.replace("on: [n1, n2]}", "on: [n1, n2, n3], cache: true}");
        apply(grown, 2);
        assertThat(balancerTexts())
                .hasSize(3)
                .allMatch(text -> text.matches("(?s).*backend web\\s+http-request return.*noon.*"));

        maintenance.off();
        assertThat(balancerTexts()).noneMatch(text -> text.contains("noon"));
        assertThat(apply(grown, 2)).isEmpty();
        maintenance.off();
        assertThat(cluster.log).isEmpty();
    }

    private List<String> balancerTexts() {
        return cluster.files.values().stream().map(each -> each.get(Desired.HAPROXY)).toList();
    }

    @Test
    void maintenance_withoutABackendOrWithALargePage_changesNothing() throws Exception {
        apply(FILE, 1);
        Map<String, Map<String, String>> before = cluster.files();
        assertThatThrownBy(() -> new MaintenanceSwitch(cluster, "we").on(new byte[1]))
                .hasMessageContaining("no balancer has a backend named 'we'");
        byte[] large = new byte[MaintenancePages.MAX_PAGE_BYTES + 1];
        assertThatThrownBy(() -> new MaintenanceSwitch(cluster, "web").on(large))
                .hasMessageContaining("12288 bytes");
        assertThat(cluster.files()).isEqualTo(before);
    }

    @Test
    void acme_getsItsAddressBeforeTheFirstOrder() throws Exception {
        String tls = "n2], tls: {acme: a@example.org, domains: example.org}}";
        assertThat(apply(FILE.replace("n2]}", tls), 1))
                .filteredOn(step -> step.contains("the address") || step.contains("haproxy.cfg"))
                .first()
                .asString()
                .contains("the address");
        assertThat(printed).contains("web is at https://example.org/");
    }

    @Test
    void workerThatBecomesSingle_stopsEverywhereFirst() throws Exception {
        apply(FILE, 1);
        assertThat(apply(FILE.replace("./mail", "{command: ./mail, single: true}"), 1))
                .containsExactly(
                        "remove web.worker-mail.n1",
                        "remove web.worker-mail.n2",
                        "add web.worker-mail",
                        "check web.worker-mail");
    }

    @Test
    void rollback_killedAfterAnyChange_isFinishedByTheNext() throws Exception {
        killAndRepeatRollback(0);
        int changes = cluster.log.indexOf("history") - 1;
        for (int i : Seeds.sample(changes - 1)) {
            killAndRepeatRollback(i + 1);
        }
    }

    private void killAndRepeatRollback(int change) throws Exception {
        cluster = new FakeCluster("n1");
        apply(FILE, 1);
        String first = cluster.configuration();
        apply(FILE, 2);
        cluster.log.clear();
        cluster.killedAfter = change;
        assertThatThrownBy(() -> rollout().rollBack(Optional.empty()))
                .isInstanceOf(FakeCluster.Killed.class);
        rollout().rollBack(Optional.empty());

        assertThat(cluster.configuration()).isEqualTo(first);
        assertThat(cluster.serversInMaintenance()).isEmpty();
        assertThat(cluster.log).doesNotContain("run web.release");
    }

    @Test
    void rollback_afterAnInterruptedApply_returnsToTheReleaseThatServedBefore() throws Exception {
        apply(FILE, 1);
        apply(FILE, 2);
        String second = cluster.configuration();
        cluster.killedAfter = cluster.log.indexOf("MAINTENANCE n1 n2-8080");
        assertThatThrownBy(() -> apply(FILE, 3)).isInstanceOf(FakeCluster.Killed.class);
        cluster.killedAfter = -1;
        assertThat(cluster.configuration()).isNotEqualTo(second);

        rollout().rollBack(Optional.empty());
        assertThat(printed.getLast()).startsWith("web is back at release 2.");
        assertThat(cluster.configuration()).isEqualTo(second);
        assertThat(cluster.serversInMaintenance()).isEmpty();

        rollout().rollBack(Optional.empty());
        assertThat(printed.getLast()).startsWith("web is back at release 1.");
    }

    @Test
    void rollback_reachesFiveReleases() throws Exception {
        for (int version = 1; version <= 6; version++) {
            apply(FILE, version);
        }
        assertThat(cluster.releases)
                .as("five builds and their sources on each machine")
                .hasSize(20);
        assertThatThrownBy(() -> rollout().rollBack(Optional.of(1)))
                .hasMessageContaining("no such release");
        rollout().rollBack(Optional.of(2));
    }

    @Test
    void rollback_restoresWorkersJobsAndVariables_andChangesTheWorkersLast() throws Exception {
        apply(FILE + "    environment: {MODE: old}\n", 1);
        Desired first = compile();
        apply(
                FILE.replace("mail: ./mail", "post: {command: ./post, count: 2}")
                                .replace("clean:", "purge:")
                        + "    limits: {memory: 1G}\n",
                2);
        assertThat(Background.all(new Observer(cluster).cib()))
                .extracting(Background::id)
                .contains("web.worker-post.n2.2");
        printed.clear();

        rollout().rollBack(Optional.empty());

        assertThat(Background.all(new Observer(cluster).cib()))
                .containsExactlyInAnyOrderElementsOf(first.background());
        assertThat(Instance.all(new Observer(cluster).cib()))
                .containsExactlyInAnyOrderElementsOf(first.instances());
        assertThat(printed)
                .containsSubsequence(
                        "drain, update and check web-n2-8080",
                        "remove web.worker-post.n1",
                        "add web.worker-mail.n1");
    }

    @Test
    void rollback_leavesTheOtherApplicationsAsTheyAre() throws Exception {
        String two =
                FILE
                        + "  api: {on: [n1, n2], files: web, command: ./api, path: /api, port: 8100}\n";
        apply(two, 1);
        apply(two, 2);
        new Rollout(cluster, "api", printed::add).rollBack(Optional.empty());
        List<Instance> api = Instance.of(new Observer(cluster).cib(), "api");

        rollout().rollBack(Optional.empty());

        assertThat(Instance.of(new Observer(cluster).cib(), "api")).isEqualTo(api);
    }

    @Test
    void deploy_releasesOtherFiles_likeApply_whichThenAsksBeforeItUndoesThat() throws Exception {
        apply(FILE, 1);
        Path files = Files.createDirectories(directory.resolve("input/web"));
        Files.writeString(files.resolve("server"), "version 2");
        Files.writeString(files.resolve("lock"), lockFile);
        printed.clear();

        new ApplicationChange(cluster, "web", printed::add)
                .release(new SourceTree(files, "web", true), "ci" + Revision.DEPLOYED, "0123");

        assertThat(String.join("\n", printed))
                .containsSubsequence(
                        "build web on n1",
                        "release command",
                        "change web.worker-mail.n1",
                        "check web-n1-8080",
                        "Released web.");
        assertThat(cluster.applications.history.of("web").getLast().origin().orElseThrow().commit())
                .isEqualTo("0123");
        assertThatThrownBy(() -> apply(FILE, 1)).hasMessageContaining("--confirm undo");
        assertThatThrownBy(() -> apply(FILE, 0)).hasMessageContaining("--confirm undo");
        assertThat(apply(FILE, 2)).isEmpty();
    }

    @Test
    void deploy_withAccessRulesThatCannotBeInterpreted_changesNothing() throws Exception {
        assumeTrue(Regexes.hasPcre(), "PCRE2 is not installed");
        apply(FILE.replace("command: ./server", "php: ."), 1);
        Path files = Files.createDirectories(directory.resolve("input/web"));
        Files.writeString(files.resolve(".htaccess"), "Require host example.org");
        cluster.log.clear();
        ApplicationChange change = new ApplicationChange(cluster, "web", printed::add);

        assertThatThrownBy(() -> change.release(new SourceTree(files, "web", true), "ci", ""))
                .hasMessageContaining("web/.htaccess:1: Require with 'host' is not supported");
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void apply_refusesAnOutdatedDaemon_onlyIfItWouldMisreadThePlatform() throws Exception {
        String unbuilt = FILE.replace("    build: make\n", "");
        apply(unbuilt, 1);
        cluster.outdated.add("n2");
        assertThat(apply(unbuilt, 2)).isNotEmpty();

        for (String yaml :
                List.of(
                        FILE,
                        WITH_DATABASE.replace("    build: make\n", ""),
                        unbuilt + "    packages: [curl]\n")) {
            assertThatThrownBy(() -> apply(yaml, 2))
                    .hasMessageContainingAll("Aplomb on n2 is too old", "aplomb machine upgrade")
                    .hasMessageNotContaining("lacks");
            assertThat(cluster.log).isEmpty();
        }

        cluster.outdated.clear();
        assertThat(apply(WITH_DATABASE, 2)).isNotEmpty();
    }

    @Test
    void deployAndRollback_withAnOutdatedDaemon_changeNothing() throws Exception {
        apply(WITH_DATABASE, 1);
        Origin first = cluster.applications.history.of("web").getLast().origin().orElseThrow();
        apply(WITH_DATABASE, 2);
        Path files = Files.createDirectories(directory.resolve("input/web"));
        Files.writeString(files.resolve("server"), "version 3");
        Files.writeString(files.resolve("lock"), lockFile);
        cluster.outdated.add("n2");
        cluster.log.clear();
        ApplicationChange change = new ApplicationChange(cluster, "web", printed::add);

        assertThatThrownBy(() -> change.release(new SourceTree(files, "web", true), "ci", ""))
                .hasMessageContaining("Aplomb on n2 is too old");
        assertThatThrownBy(() -> change.returnTo(first))
                .hasMessageContaining("Aplomb on n2 is too old");
        assertThat(cluster.log).isEmpty();
    }

    @SlowTest
    @Test
    void dependencies_followOnlyTheirInputs_andABuildOnlyItsVariables() throws Exception {
        String yaml =
                FILE.replace("build: make", "build: {run: make $TARGET, variables: [PUBLIC_*]}")
                        + "    dependencies: {run: fetch, inputs: [lock], keep: modules}\n    environment: {TARGET: a1, PUBLIC_URL: b1, LOG: c1}\n";
        String install = "install the dependencies of web on n2";
        String build = "build web on n2";
        assertThat(apply(yaml, 1)).containsSubsequence(install, build);

        assertThat(apply(yaml, 2)).contains(build).doesNotContain(install);
        assertThat(apply(yaml.replace("c1", "c2"), 2)).isNotEmpty().doesNotContain(install, build);
        assertThat(compile().builds().getLast().task().parameter("environment"))
                .contains("a1", "b1")
                .doesNotContain("LOG");
        assertThat(apply(yaml.replace("a1", "a2"), 2)).contains(build).doesNotContain(install);
        assertThat(apply(yaml.replace("b1", "b2"), 2)).contains(build).doesNotContain(install);
        lockFile = "two";
        assertThat(apply(yaml, 2)).containsSubsequence(install, build);
        for (String upgraded : List.of("n1", "n2")) {
            cluster.applications.systems.put(upgraded, "13");
            assertThat(apply(yaml, 2))
                    .containsSubsequence(install, build, "drain, update and check web-n2-8080");
        }
        assertThat(apply(yaml, 2)).isEmpty();
        assertThatThrownBy(() -> apply(yaml.replace("[lock]", "[lokc]"), 2))
                .hasMessageContaining("lack lokc");
    }

    private Desired compile() throws Exception {
        Source source = Source.read(directory.resolve("platform.yaml").toString());
        return source.compile(source.contents().main());
    }

    @Test
    void restart_drainsEachInstance_andLeavesTheJobs() throws Exception {
        apply(FILE, 1);
        rollout().restart();
        assertThat(cluster.log)
                .containsSubsequence(
                        "MAINTENANCE n2 n1-8080",
                        "resource restart web-n1-8080",
                        "READY n2 n1-8080",
                        "resource restart web-n2-8080",
                        "resource restart web.worker-mail.n2")
                .doesNotContain("resource restart web.job-clean");
    }

    @Test
    void restart_ofAnInstanceThatStaysUnhealthy_doesNotLeaveItDrained() throws Exception {
        apply(FILE, 1);
        cluster.sick.add("web-n1-8080");

        assertThatThrownBy(() -> rollout().restart()).hasMessageContaining("is refused");

        assertThat(cluster.serversInMaintenance()).isEmpty();
        assertThat(cluster.log)
                .contains("MAINTENANCE n2 n1-8080")
                .doesNotContain("resource restart web-n2-8080");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 3 *|0 24 *|12:30|from 0 to 23",
                "./clean|x, time-zone: Europe/Pari|12:66|Europe/Paris",
                "files: web|port: 81|8:5|needs 'files'",
                "build: make|extensions: vector|8:17|PostgreSQL",
                "build: make|static: {/m: '${FILES}'}|8:5|shared files"
            })
    void mistake_isReportedWithItsPosition(
            String part, String replacement, String position, String message) {
        assertThatThrownBy(() -> apply(FILE.replace(part, replacement), 1))
                .hasMessageContainingAll("platform.yaml:" + position, message);
    }
}
