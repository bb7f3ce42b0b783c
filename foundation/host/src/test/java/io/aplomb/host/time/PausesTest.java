package io.aplomb.host.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PausesTest {
    private static final long WORK_MS = 3;

    @Test
    void periodicWork_begunAtAnyTime_soonRunsOnTheSecond_andIsNeverLate() {
        for (long beginMs = -1_000; beginMs < 1_000; beginMs += 7) {
            long nowMs = beginMs;
            for (int round = 0; round < 6; round++) {
                long pauseMs = Pauses.alignedMs(1_000, nowMs + WORK_MS);
                assertThat(pauseMs).isBetween(750L, 1_000L);
                nowMs += WORK_MS + pauseMs;
            }
            assertThat(nowMs % 1_000).isZero();
        }
    }

    @Test
    void otherPauses_stayAsTheyAre() {
        for (long pauseMs : new long[] {0, 20, 250, 1_100, Long.MAX_VALUE}) {
            assertThat(Pauses.alignedMs(pauseMs, 123)).isEqualTo(pauseMs);
        }
    }
}
