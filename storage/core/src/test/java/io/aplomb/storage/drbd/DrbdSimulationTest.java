package io.aplomb.storage.drbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrbdSimulationTest {
    private static final int SEEDS = 3000;
    private static final int STEPS = 600;

    @Test
    void randomFaults_loseNoWriteAndEndWithRedundancy() {
        long takeovers = 0;
        long writesAlone = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            DrbdSimulation run = new DrbdSimulation(seed, false);
            assertThatCode(() -> run.run(STEPS)).as("seed %d", seed).doesNotThrowAnyException();
            takeovers += run.takeovers;
            writesAlone += run.writesAlone;
        }
        assertThat(takeovers).isGreaterThan(SEEDS / 10);
        assertThat(writesAlone).isGreaterThan(SEEDS / 10);
    }

    @Test
    void answerWithoutACommit_isDetected() {
        assertThatThrownBy(
                        () ->
                                IntStream.range(0, SEEDS)
                                        .forEach(seed -> new DrbdSimulation(seed, true).run(STEPS)))
                .isInstanceOf(IllegalStateException.class);
    }
}
