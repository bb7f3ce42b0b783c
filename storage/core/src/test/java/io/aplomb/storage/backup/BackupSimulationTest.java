package io.aplomb.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.storage.backup.BackupSimulation.PlantedFault;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@link BackupSimulation} from many seeds. The property {@code aplomb.seeds} sets how many.
 */
class BackupSimulationTest {
    private static final int SEEDS = Integer.getInteger("aplomb.seeds", 100);

    /** A search for a planted fault ends with the first seed that finds it. */
    private static final int MAX_SEEDS_TO_FIND = 500;

    @Test
    void randomFailures_neverRemoveTheLastVerifiedBackupOrItsLog() {
        int backups = 0;
        int logs = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            BackupSimulation simulation = new BackupSimulation(seed, PlantedFault.NONE);
            simulation.run();
            backups += simulation.removedBackups();
            logs += simulation.removedLogs();
        }
        assertThat(backups).as("the removed backups").isGreaterThan(5 * SEEDS);
        assertThat(logs).as("the removed snapshots of the log").isGreaterThan(5 * SEEDS);
    }

    @ParameterizedTest
    @CsvSource({
        "CLEAN_AT_ANY_TIME, : a verified backup ",
        "FIRST_LOG_AFTER_THE_COPY, a verified backup lacks some of its log",
        "FAILED_TRIAL_COUNTS, the last verified backup has expired"
    })
    void plantedFault_isDetected(PlantedFault fault, String violation) {
        assertThatThrownBy(
                        () ->
                                IntStream.range(0, MAX_SEEDS_TO_FIND)
                                        .forEach(seed -> new BackupSimulation(seed, fault).run()))
                .hasMessageContaining(violation);
    }
}
