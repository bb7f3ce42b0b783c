package io.aplomb.databases.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.failover.FailoverSimulation.PlantedFault;
import io.aplomb.databases.failover.SimulatedRemoteSite.Move;
import io.aplomb.databases.model.HistoryEntry;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs {@link FailoverSimulation} from many seeds. The property {@code aplomb.seeds} sets how many.
 */
class FailoverSimulationTest {
    private static final int SEEDS = Integer.getInteger("aplomb.seeds", 200);

    /** A search for a planted fault ends with the first seed that finds it. */
    private static final int MAX_SEEDS_TO_FIND = 200;

    private final Set<HistoryEntry.Kind> events = EnumSet.noneOf(HistoryEntry.Kind.class);
    private final Set<Move> moves = EnumSet.noneOf(Move.class);

    @Test
    void randomFaults_loseNoAcknowledgedWrite_andTheSetRecovers() {
        run(SEEDS, false, PlantedFault.NONE);
        assertThat(events)
                .contains(
                        HistoryEntry.Kind.FAILOVER,
                        HistoryEntry.Kind.SWITCHOVER,
                        HistoryEntry.Kind.RESTART,
                        HistoryEntry.Kind.ALONE);
    }

    @Test
    void forcedFailoversAndMovesBetweenSites_loseOnlyWhatWasGivenUp_andTheSetRecovers() {
        run(SEEDS / 4, true, PlantedFault.NONE);
        assertThat(events).contains(HistoryEntry.Kind.FORCED_FAILOVER);
        assertThat(moves).containsExactly(Move.values());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void plantedFault_isDetected(PlantedFault fault) {
        assertThatThrownBy(() -> run(MAX_SEEDS_TO_FIND, true, fault))
                .hasMessageContaining("that the primary of");
    }

    private void run(int seeds, boolean administered, PlantedFault planted) {
        for (int seed = 0; seed < seeds; seed++) {
            FailoverSimulation simulation = new FailoverSimulation(seed, administered, planted);
            try {
                simulation.run();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
            }
            events.addAll(simulation.events());
            moves.addAll(simulation.remote().moves);
        }
    }
}
