package io.aplomb.vip.vrrp.sim;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Randomized election simulation that runs thousands of seeded schedules on a virtual clock. A
 * failure prints its seed. {@code APLOMB_VRRP_SEED} runs a single seed, and {@code
 * APLOMB_VRRP_SEEDS} sets the number of seeds.
 */
@Execution(ExecutionMode.CONCURRENT)
class ElectionSimulationTest {
    private static final long SEEDS =
            Long.parseLong(Objects.requireNonNullElse(System.getenv("APLOMB_VRRP_SEEDS"), "400"));

    @Test
    void routers_afterRandomFaults_electBestAndFailOver() {
        simulate(false);
    }

    @Test
    void groups_afterRandomFaults_failOverTogether() {
        simulate(true);
    }

    private static void simulate(boolean grouped) {
        String only = System.getenv("APLOMB_VRRP_SEED");
        long first = only == null ? 0 : Long.parseLong(only);
        long end = only == null ? SEEDS : first + 1;
        for (long seed = first; seed < end; seed++) {
            Schedule schedule = new Schedule(seed, grouped);
            try {
                schedule.run();
            } catch (AssertionError | RuntimeException failed) {
                throw new AssertionError("seed " + seed + ": " + schedule, failed);
            }
        }
    }
}
