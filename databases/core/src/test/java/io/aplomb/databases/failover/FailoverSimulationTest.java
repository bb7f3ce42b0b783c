package io.aplomb.databases.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.HistoryEntry;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link FailoverSimulation} from many seeds. The property {@code aplomb.seeds} sets how many.
 */
class FailoverSimulationTest {
    private static final int SEEDS = Integer.getInteger("aplomb.seeds", 200);

    @Test
    void randomFaults_loseNoAcknowledgedWrite_andTheSetRecovers() {
        Set<HistoryEntry.Kind> seen = EnumSet.noneOf(HistoryEntry.Kind.class);
        for (int seed = 0; seed < SEEDS; seed++) {
            FailoverSimulation simulation = new FailoverSimulation(seed);
            try {
                simulation.run();
            } catch (AssertionError failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
            }
            simulation.set().history().forEach(each -> seen.add(each.kind()));
        }
        assertThat(seen)
                .contains(
                        HistoryEntry.Kind.FAILOVER,
                        HistoryEntry.Kind.SWITCHOVER,
                        HistoryEntry.Kind.RESTART,
                        HistoryEntry.Kind.ALONE);
    }
}
