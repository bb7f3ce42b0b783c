package io.aplomb.databases.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ServerProblem.Kind;
import io.aplomb.databases.failover.FailoverSimulation.PlantedFault;
import io.aplomb.databases.failover.SimulatedRemoteSite.Move;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.testkit.Seeds;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link FailoverSimulation} from many seeds. */
class FailoverSimulationTest {

    /** The seeds to search if the recorded one no longer finds a planted fault. */
    private static final int MAX_SEEDS_TO_FIND = 1_000;

    private final Set<HistoryEntry.Kind> events = EnumSet.noneOf(HistoryEntry.Kind.class);
    private final Set<PrimaryWatch.Action> actions = new HashSet<>();
    private final Set<Move> moves = EnumSet.noneOf(Move.class);

    @Test
    void randomFaults_loseNoAcknowledgedWrite_andTheSetRecovers() {
        Seeds.of(200).forEach(seed -> run(seed, false, PlantedFault.NONE));
        if (Seeds.isRepresentative()) {
            assertThat(events)
                    .contains(
                            HistoryEntry.Kind.FAILOVER,
                            HistoryEntry.Kind.SWITCHOVER,
                            HistoryEntry.Kind.RESTART,
                            HistoryEntry.Kind.ALONE);
            assertThat(actions)
                    .containsExactlyInAnyOrder(
                            new PrimaryWatch.Kill(Kind.HANGS.of("20")),
                            new PrimaryWatch.Kill(Kind.STALLS.of()),
                            new PrimaryWatch.HandOver(Kind.STALLS.of()),
                            new PrimaryWatch.HandOver(Kind.DISK_LOW.of()));
        }
    }

    @Test
    void forcedFailoversAndMovesBetweenSites_loseOnlyWhatWasGivenUp_andTheSetRecovers() {
        Seeds.of(50).forEach(seed -> run(seed, true, PlantedFault.NONE));
        if (Seeds.isRepresentative()) {
            assertThat(events).contains(HistoryEntry.Kind.FORCED_FAILOVER);
            assertThat(moves).containsExactly(Move.values());
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void plantedFault_isDetected(PlantedFault fault) {
        int recordedSeed =
                switch (fault) {
                    case FREEZE_WITHOUT_DETACHING -> 47;
                    case FORCE_WITHOUT_CONSENT -> 1;
                    case ACTIVATE_WITHOUT_DRAINING -> 4;
                    case FREEZE_WITHOUT_OBSTACLE -> 15;
                    case WATCH_WITHOUT_VOTERS -> 425;
                    case NONE -> throw new IllegalArgumentException("no fault is planted");
                };
        Seeds.assertFinds(
                recordedSeed,
                MAX_SEEDS_TO_FIND,
                "that the primary of",
                seed -> run(seed, true, fault));
    }

    private void run(int seed, boolean administered, PlantedFault planted) {
        FailoverSimulation simulation = new FailoverSimulation(seed, administered, planted);
        simulation.run();
        events.addAll(simulation.events());
        actions.addAll(simulation.actions());
        moves.addAll(simulation.remote().moves);
    }
}
