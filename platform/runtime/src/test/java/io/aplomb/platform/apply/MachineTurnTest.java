package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.drill.Report;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.maintenance.MaintenanceCodec;
import io.aplomb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class MachineTurnTest {
    private static final Maintenance.Order ORDER =
            new Maintenance.Order(
                    List.of("patch"),
                    true,
                    List.of("w", "n2", "n1"),
                    List.of("n1", "n2"),
                    List.of());

    @TempDir private Path directory;
    private FakePlatform platform;
    private FakeCluster cluster;
    private final List<String> patched = new ArrayList<>();
    private final List<String> rebooted = new ArrayList<>();
    private final List<Long> patchedAtMs = new ArrayList<>();
    private String failing = "";

    private final class FakeHost implements MachineTurn.Host {
        private final Set<String> started = new HashSet<>();

        @Override
        public void start(Maintenance state) throws IOException {
            if (started.add(state.machine())) {
                assertThat(cluster.standby)
                        .isEqualTo(
                                state.machine().equals("w") ? Set.of() : Set.of(state.machine()));
                patchedAtMs.add(cluster.nowMs());
                cluster.change("patch", () -> patched.add(state.machine()));
            }
        }

        @Override
        public boolean isRunning(Maintenance state) {
            return false;
        }

        @Override
        public Optional<String> failure(Maintenance state) {
            return Optional.of("exited with status 3").filter(_ -> state.machine().equals(failing));
        }

        @Override
        public boolean hasRebooted(Maintenance state) {
            return rebooted.contains(state.machine());
        }

        @Override
        public void reboot() {
            rebooted.add(cluster.self);
            throw new FakeCluster.Killed();
        }
    }

    @BeforeEach
    void build() throws Exception {
        platform = new FakePlatform(directory);
        cluster = platform.cluster;
        cluster.log.clear();
        patched.clear();
        rebooted.clear();
    }

    /** Plays the observers, and starts a new daemon whenever one dies. */
    private Maintenance run(Maintenance first) throws Exception {
        FakeHost host = new FakeHost();
        Maintenance state = first;
        for (int round = 0; state.isActive() && !state.isHeld(); round++) {
            assertThat(round).isLessThan(100);
            cluster.self = state.machine();
            switch (state.stage()) {
                case WAITING -> cluster.maintenance = Optional.of(state.afterStage());
                case REPORTING ->
                        cluster.maintenance =
                                Optional.of(state.reported(new Report.Requests(1, 0, 0, 0, 0, "")));
                default -> advance(state, host);
            }
            state =
                    MaintenanceCodec.decode(
                            MaintenanceCodec.encode(cluster.maintenance.orElseThrow()));
            assertThat(cluster.maintenance).contains(state);
        }
        return state;
    }

    private void advance(Maintenance state, FakeHost host) throws Exception {
        try {
            new MachineTurn(cluster, host, _ -> {}).advance(state);
        } catch (FakeCluster.Killed _) {
            cluster.killedAfter =
                    cluster.log.size() > cluster.killedAfter ? -1 : cluster.killedAfter;
        }
    }

    @Test
    void wait_withProgress_endsOneLimitAfterTheLastAdvance() throws Exception {
        long lastAdvanceMs = cluster.nowMs() + 300_000;

        assertThat(
                        cluster.poll(
                                Duration.ofMinutes(1),
                                () -> Math.min(cluster.nowMs(), lastAdvanceMs),
                                () -> Optional.of("behind")))
                .contains("behind");

        assertThat(cluster.nowMs() - lastAdvanceMs).isBetween(60_000L, 70_000L);
    }

    @Test
    void daemon_killedAfterAnyChange_patchesAndRebootsEachMachineOnce() throws Exception {
        run(Maintenance.of(1, ORDER));
        assertThat(cluster.log)
                .containsSubsequence("db switchover n2", "node standby n1 --wait=300", "patch");
        int changes = cluster.log.size();
        for (int kill : Seeds.sample(changes)) {
            build();
            cluster.killedAfter = kill;

            assertThat(run(Maintenance.of(1, ORDER)).failure()).isEmpty();

            assertThat(patched).isEqualTo(ORDER.machines()).isEqualTo(rebooted);
            platform.assertConverged(FakePlatform.FILE);
        }
    }

    @Test
    void externalEntry_waitsForTheProviderBeforeItsCommandAndAfterItsReturn() throws Exception {
        platform =
                new FakePlatform(
                        directory,
                        FakePlatform.FILE.replace("address: 192.0.2.100", "external: true"));
        cluster = platform.cluster;

        assertThat(run(Maintenance.of(1, ORDER)).failure()).isEmpty();

        // The witness comes first, and has no entry.
        assertThat(patchedAtMs.get(1) - patchedAtMs.get(0)).isBetween(180_000L, 240_000L);
        assertThat(patchedAtMs.get(2) - patchedAtMs.get(1)).isBetween(360_000L, 420_000L);
        assertThat(cluster.nowMs() - patchedAtMs.get(2)).isBetween(180_000L, 240_000L);
    }

    @Test
    void failedCommand_stopsWithItsMachineOutOfService_andARepetitionContinuesThere()
            throws Exception {
        failing = "n2";
        Maintenance stopped = run(Maintenance.of(1, ORDER));

        assertThat(stopped.failure()).isEqualTo("the command exited with status 3");
        assertThat(rebooted).containsExactly("w");
        assertThat(cluster.standby).containsExactly("n2");

        failing = "";
        assertThat(run(stopped.successor(2, ORDER)).requests()).hasSize(3);
        assertThat(patched).containsExactly("w", "n2", "n2", "n1");
        platform.assertConverged(FakePlatform.FILE);
    }

    @Test
    void otherCommand_afterAFailure_beginsWithTheFailedMachine_andOmitsNone() throws Exception {
        failing = "n2";
        Maintenance stopped = run(Maintenance.of(1, ORDER));
        failing = "";
        patched.clear();

        run(
                stopped.successor(
                        2,
                        new Maintenance.Order(
                                List.of("other"),
                                false,
                                ORDER.machines(),
                                ORDER.balancers(),
                                List.of())));

        assertThat(patched).containsExactly("n2", "w", "n1");
    }

    @Test
    void manualMaintenance_holdsOneMachineOutOfService_untilItsEnd() throws Exception {
        Maintenance.Order order =
                new Maintenance.Order(
                        List.of(), false, List.of("n1", "n2", "w"), ORDER.balancers(), List.of());

        Maintenance held = run(Maintenance.of(1, order));

        assertThat(cluster.log)
                .containsSubsequence("db switchover n2", "node standby n1 --wait=300");
        assertThat(cluster.standby).containsExactly("n1");
        assertThatCode(() -> cluster.lock("app rollback").close()).doesNotThrowAnyException();

        cluster.maintenance = Optional.of(held.returning());
        assertThatCode(() -> cluster.lock(CatchUp.command("n1")).close())
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> cluster.lock("apply"))
                .hasMessageContaining("a maintenance is in progress");
        Maintenance ended = run(held.returning());

        assertThat(ended.failure()).isEmpty();
        assertThat(ended.requests()).hasSize(1);
        assertThat(patched).isEmpty();
        platform.assertConverged(FakePlatform.FILE);
    }

    @Test
    void reducedRedundancy_takesNoMachineOutOfService() throws Exception {
        cluster.sick.add("web-n1-8080");

        assertThat(run(Maintenance.of(1, ORDER)).failure())
                .contains(
                        "the others could not do without it: The instance web-n1-8080 of web fails");
        assertThat(cluster.log).containsExactly("w REPORTING");
    }

    @Test
    void cancelledMaintenance_changesNothing() throws Exception {
        Maintenance draining =
                new Maintenance(1, ORDER, 1, Maintenance.Stage.DRAINING, "", List.of());
        cluster.maintenance =
                Optional.of(draining.failed("it was cancelled", Maintenance.Stage.ENDED));

        advance(draining, new FakeHost());

        assertThat(cluster.log).isEmpty();
    }

    @Test
    void apply_isRefusedDuringAMaintenance() {
        cluster.maintenance = Optional.of(Maintenance.of(1, ORDER));

        assertThatThrownBy(() -> platform.apply(FakePlatform.FILE))
                .hasMessageContaining("a maintenance is in progress");
    }
}
