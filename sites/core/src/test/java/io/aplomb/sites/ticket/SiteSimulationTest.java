package io.aplomb.sites.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SiteSimulationTest {

    private static final int SEEDS = Integer.getInteger("aplomb.seeds", 1000);

    @Test
    void randomSchedules_neverHaveTwoWriters_andComeToRest() {
        int takeovers = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            SiteSimulation simulation = new SiteSimulation(seed, false);
            assertThat(simulation.run()).as("seed %d", seed).isEmpty();
            takeovers += simulation.takeovers();
        }
        assertThat(takeovers).as("the schedules move the ticket").isGreaterThan(SEEDS / 2);
    }

    @Test
    void wrongConfirmations_areReportedAtBothSites_andNoSupersededSiteWritesAfterABoot() {
        int overlaps = 0;
        for (int seed = 0; seed < SEEDS / 2; seed++) {
            SiteSimulation simulation = new SiteSimulation(seed, true);
            assertThat(simulation.run()).as("seed %d", seed).isEmpty();
            overlaps += simulation.overlaps();
        }
        assertThat(overlaps).as("the schedules have two writers").isGreaterThan(SEEDS / 20);
    }
}
