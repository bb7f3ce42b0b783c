package io.aplomb.sites.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.sites.ticket.SiteSimulation.PlantedFault;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteSimulationTest {

    private static final int SEEDS = Integer.getInteger("aplomb.seeds", 1000);

    /** A search for a planted fault ends with the first seed that finds it. */
    private static final int MAX_SEEDS_TO_FIND = 200;

    @Test
    void randomSchedules_neverHaveTwoWriters_andComeToRest() {
        int takeovers = 0;
        int forced = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            SiteSimulation simulation = new SiteSimulation(seed, false, PlantedFault.NONE);
            assertThat(simulation.run()).as("seed %d", seed).isEmpty();
            takeovers += simulation.takeovers();
            forced += simulation.forcedTakeovers();
        }
        assertThat(takeovers).as("the schedules move the ticket").isGreaterThan(SEEDS / 2);
        assertThat(forced).as("the schedules take it by hand").isGreaterThan(SEEDS / 20);
    }

    @ParameterizedTest
    @CsvSource({
        "LEASE_TOO_LONG, both sites write",
        "NO_CHECK_AFTER_A_BOOT, both sites write",
        "DRAINED_TOO_EARLY, a switchover has lost writes"
    })
    void plantedFault_isDetected(PlantedFault fault, String violation) {
        boolean found =
                IntStream.range(0, MAX_SEEDS_TO_FIND)
                        .anyMatch(
                                seed ->
                                        new SiteSimulation(seed, false, fault)
                                                .run()
                                                .contains(violation));
        assertThat(found).isTrue();
    }

    @Test
    void wrongConfirmations_areReportedAtBothSites_andNoSupersededSiteWritesAfterABoot() {
        int overlaps = 0;
        for (int seed = 0; seed < SEEDS / 2; seed++) {
            SiteSimulation simulation = new SiteSimulation(seed, true, PlantedFault.NONE);
            assertThat(simulation.run()).as("seed %d", seed).isEmpty();
            overlaps += simulation.overlaps();
        }
        assertThat(overlaps).as("the schedules have two writers").isGreaterThan(SEEDS / 20);
    }
}
