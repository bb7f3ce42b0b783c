package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.MaintenancePages;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.restore.RestoreRequest;
import io.aplomb.platform.restore.RestoreScope;
import io.aplomb.storage.backup.Gap;
import io.aplomb.storage.backup.Moment;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code aplomb restore} on a {@link FakeCluster}, whose data has had two states. */
class RestoreRunTest {
    private static final String FILE =
            FakePlatform.FILE.replace(
                            "./server",
                            "./server, release: ./migrate, environment: {KEY: '{secret:key}'}, workers: {mail: {command: ./mail, single: true}}")
                    + "valkey: {on: [n1, n2]}\nbackups: {to: /mnt/backups}\n";

    private static final Map<String, String> RESTORED =
            Map.of(
                    "database",
                    "early",
                    "files",
                    "early",
                    "state",
                    "early",
                    "valkey-web",
                    FakeRestores.EMPTY);

    private final List<String> printed = new ArrayList<>();
    private final Set<String> confirmed = new HashSet<>(Set.of("web", "secret:key"));
    private Path directory;
    private FakePlatform platform;
    private FakeCluster cluster;
    private FakeRestores data;
    private long earlyMs;
    private boolean loadFails;

    @BeforeEach
    void build(@TempDir Path temporary) throws Exception {
        directory = temporary;
        platform = new FakePlatform(directory, FILE);
        cluster = platform.cluster;
        cluster.allowsOutages = true;
        cluster.stopsDisabled = true;
        data = cluster.restores;
        earlyMs = data.write("early");
        long _ = data.write("late");
        cluster.log.clear();
        cluster.applications.ended.clear();
    }

    private RestoreRun run() throws IOException {
        RestoreRun.Databases databases =
                (moment, _, commitment) -> {
                    if (loadFails) {
                        throw new IOException("the disk is full");
                    }
                    commitment.commit();
                    data.replaceRows(moment);
                };
        return new RestoreRun(
                cluster,
                new RestoreRun.Options(
                        databases, each -> confirmed.contains(each.name()), () -> new byte[] {'x'}),
                printed::add);
    }

    private void restore(String... kept) throws Exception {
        run().restore(
                        new RestoreRequest(
                                List.of("web"),
                                Moment.at("database", earlyMs),
                                false,
                                List.of(kept),
                                false));
    }

    private List<String> disabled() throws IOException {
        var cib = new Observer(cluster).cib();
        return RestoreScope.definitions(cib, "web")
                .map(Definition::id)
                .filter(id -> Definition.isHeld(cib, id))
                .toList();
    }

    private Set<String> pages() {
        return MaintenancePages.in(List.of(cluster.balancerText("n1"), cluster.balancerText("n2")))
                .applications();
    }

    private void assertServing() throws Exception {
        assertThat(disabled()).isEmpty();
        assertThat(pages()).isEmpty();
        assertThat(data.counter).isEqualTo(80);
        assertThat(cluster.local().read(RunValue.RESTORE).isUnfinished()).isFalse();
    }

    @Test
    void restore_returnsEveryPart_keepsTheCounter_andRunsTheReleaseCommand() throws Exception {
        restore();

        assertThat(data.live).isEqualTo(RESTORED);
        assertThat(cluster.applications.ended).containsExactly("web.release");
        assertServing();
        platform.assertConverged(FILE);
    }

    @Test
    void restore_betweenTwoBackupsOfFiles_namesWhatNeitherHas_beforeItAsks() throws Exception {
        data.gap = new Gap(60_000, 360_000);
        String lost =
                "files that were created, and then changed or deleted, between 1970-01-01T00:01:00Z and 1970-01-01T00:06:00Z";
        confirmed.remove("web");

        assertThatThrownBy(this::restore).hasMessageContaining("may lose " + lost);
        assertThat(printed).noneMatch(line -> line.matches(" +the files in .*: as of .*"));

        confirmed.add("web");
        restore();
        assertThat(printed).anyMatch(line -> line.endsWith("may lack " + lost + "."));
    }

    @Test
    void undo_bringsBackEveryPart_andCanItselfBeUndone() throws Exception {
        restore();

        run().undo(List.of());
        assertThat(data.live.values()).containsOnly("late");

        run().undo(List.of());
        assertThat(data.live).isEqualTo(RESTORED);
        assertServing();
    }

    @Test
    @SlowTest
    void restore_killedAfterAnyChange_isFinishedByARepetition_andUndoneByAnUndo() throws Exception {
        restore();
        int changes = cluster.log.size();
        for (int i = 0; i < 2 * (changes - 1); i++) {
            build(Files.createDirectories(directory.resolve("next")));
            cluster.killedAfter = i / 2;
            assertThatThrownBy(this::restore).isInstanceOf(FakeCluster.Killed.class);
            cluster.killedAfter = -1;
            if (i % 2 == 0) {
                restore();
                assertThat(data.live).as("after change %d", i / 2).isEqualTo(RESTORED);
                assertServing();
            }
            run().undo(List.of());
            assertThat(data.live.values()).as("after change %d", i / 2).containsOnly("late");
            assertServing();
        }
    }

    @Test
    void repetitionAfterTheStartHasBegun_keepsTheNewWrites() throws Exception {
        cluster.refused = "resource enable";
        assertThatThrownBy(this::restore).hasMessageContaining("the data is restored");
        cluster.refused = "nothing";
        data.live.put("database", "new");

        restore();

        assertThat(data.live).containsEntry("database", "new");
    }

    @Test
    void failureBeforeTheFirstChange_startsTheApplicationAgain() throws Exception {
        loadFails = true;

        assertThatThrownBy(this::restore)
                .hasMessageContainingAll("the disk is full", "nothing was changed");
        assertThat(data.live.values()).containsOnly("late");
        assertServing();
    }

    @Test
    void failureAfterTheFirstChange_keepsTheApplicationStopped_andRefusesOtherCommands()
            throws Exception {
        cluster.refused = "replace files";

        assertThatThrownBy(this::restore).hasMessageContaining("aplomb restore --undo");
        assertThat(disabled()).hasSize(3);
        assertThat(pages()).containsExactly("web");
        assertThatThrownBy(() -> platform.apply(FILE))
                .hasMessageContaining("a restore has not ended");

        run().undo(List.of("files"));
        assertThat(data.live.values()).containsOnly("late");
        assertServing();
    }

    @Test
    void wholeServer_withAMemberOffline_changesNothing_andIsRestoredOnceThatIsBack()
            throws Exception {
        RestoreRequest request =
                new RestoreRequest(
                        List.of("web"), Moment.at("database", earlyMs), true, List.of(), false);
        cluster.offline.add("n2");
        assertThatThrownBy(() -> run().restore(request))
                .hasMessageContaining("nothing was changed");
        assertThat(disabled()).isEmpty();
        cluster.offline.clear();

        run().restore(request);

        assertThat(data.live).isEqualTo(RESTORED);
        assertServing();
    }

    @Test
    void releaseCommandThatFails_stopsTheRestore_butNotItsUndo() throws Exception {
        cluster.applications.blocked = true;
        assertThatThrownBy(this::restore).hasMessageContaining("stay stopped");

        run().undo(List.of());

        assertThat(data.live.values()).containsOnly("late");
        assertServing();
    }

    @Test
    void instanceThatFailsItsCheck_isReported_andTheHoldEnds() throws Exception {
        cluster.sick.add("web-n1-8080");

        assertThatThrownBy(this::restore)
                .hasMessageContaining("the data is restored, but web-n1-8080 does not serve");
        assertServing();
    }

    @Test
    void undo_killedBeforeItsFirstChange_isFinishedByARepetition() throws Exception {
        restore();
        cluster.afterChange =
                change -> {
                    if (change.equals("save database")) {
                        throw new FakeCluster.Killed();
                    }
                };
        assertThatThrownBy(() -> run().undo(List.of())).isInstanceOf(FakeCluster.Killed.class);
        cluster.afterChange = _ -> {};

        run().undo(List.of());

        assertThat(data.live.values()).containsOnly("late");
    }

    @Test
    void counterThatATruncationHasReset_skipsItsUnknownNumbers() throws Exception {
        data.counter = 0;

        restore();

        assertThat(data.counter).isEqualTo(10_040);
    }

    @Test
    void changedSecret_needsAChoice_andCanBeKept() throws Exception {
        confirmed.remove("secret:key");

        assertThatThrownBy(this::restore)
                .hasMessageContainingAll("--keep secret:key", "--confirm web,secret:key");
        assertThat(cluster.log).isEmpty();

        restore("secret:key", "files", "valkey");
        assertThat(data.live)
                .isEqualTo(
                        Map.of(
                                "database",
                                "early",
                                "files",
                                "late",
                                "state",
                                "late",
                                "valkey-web",
                                "late"));
    }

    @Test
    void timeThatTheLogDoesNotReach_needsAConfirmation_andTakesTheFilesAlong() throws Exception {
        data.untilMs = earlyMs;
        earlyMs += 5_000;

        assertThatThrownBy(this::restore).hasMessageContaining("the backups have nothing between");
        confirmed.add("earlier");
        restore();
        assertThat(data.live).isEqualTo(RESTORED);
    }

    @Test
    void whatTheAdministratorHasHeld_staysSo() throws Exception {
        cluster.pcs(List.of("resource", "disable", "web.worker-mail"));
        new MaintenanceSwitch(cluster, "web").on(new byte[] {'y'});

        restore();

        assertThat(disabled()).containsExactly("web.worker-mail");
        assertThat(pages()).containsExactly("web");
    }

    @Test
    void afterARollback_theEarlierReleaseCommandRuns_andTheLaterOneIsDueAgain() throws Exception {
        String later = FILE.replace("./migrate", "./drop-column");
        platform.release("2");
        platform.apply(later);
        new Rollout(cluster, "web", _ -> {}).rollBack(Optional.empty());

        restore();

        assertThat(cluster.journal.find("release:web").orElseThrow().operation().toString())
                .contains("./migrate");
        platform.choice = new Selection.Choice(Optional.empty(), Set.of("web"));
        assertThat(platform.apply(later))
                .anyMatch(step -> step.startsWith("run the release command"));
    }

    @Test
    void otherApplicationWithTheSameSecret_mustBeNamedToo() throws Exception {
        platform.confirmsAll = true;
        platform.apply(
                FILE.replace(
                        "database:",
                        "  api: {on: [n1], host: api.example, port: 9000, files: web, command: ./api, environment: {KEY: '{secret:key}'}}\ndatabase:"));

        assertThatThrownBy(this::restore).hasMessageContaining("api uses the secret key too");
        restore("secret:key");
        assertThat(data.live).containsEntry("database", "early");
    }
}
