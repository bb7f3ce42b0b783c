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
                .isEqualTo("pending heals: 6000 of 9000 found so far, about 20 s left");
    }

    @Test
    void countThatFluctuatesWithWrites_advancesOnce() {
        for (int second = 0; second < 100; second++) {
            progress.observe(5 + second % 2, second * 1000L);
        }

        assertThat(progress.position()).isOne();
    }
}
