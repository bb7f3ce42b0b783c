package io.aplomb.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HealProgressTest {
    private final HealProgress progress = new HealProgress();

    @Test
    void healsOfAnEmptyBrick_advanceAlthoughMoreArePendingThanAtFirst() {
        progress.observe(1, 0);
        progress.observe(9_000, 50_000);
        assertThat(progress.position()).isZero();
        assertThat(progress.describe(50_000)).isEqualTo("pending heals: 9000");

        progress.observe(6_000, 60_000);

        assertThat(progress.position()).isOne();
        assertThat(progress.describe(60_000))
                .isEqualTo("pending heals: 6000 of 9000 in this round, about 20 s left");
    }

    @Test
    void laterAndSmallerRound_advancesToo() {
        progress.observe(600, 0);
        progress.observe(10, 30_000);
        progress.observe(300, 40_000);
        progress.observe(200, 45_000);

        assertThat(progress.position()).isEqualTo(2);
        assertThat(progress.describe(45_000)).endsWith("200 of 300 in this round, about 10 s left");
    }

    @Test
    void countThatFluctuatesWithWrites_advancesOnce() {
        for (int second = 0; second < 100; second++) {
            progress.observe(5 + second % 2, second * 1000L);
        }

        assertThat(progress.position()).isOne();
    }
}
