package io.aplomb.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.storage.volume.DiskWatch.Outcome;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiskWatchTest {
    private final DiskWatch watch = new DiskWatch(DiskFault.UNKNOWN);

    private List<DiskFault> observe(Outcome outcome, int times) {
        return IntStream.range(0, times).mapToObj(_ -> watch.observe(outcome, false)).toList();
    }

    @Test
    void slowDisk_isNoFault_untilItCompletesNothingForEightTests() {
        for (int i = 0; i < 10; i++) {
            assertThat(observe(Outcome.STALLED, 7)).containsOnly(DiskFault.UNKNOWN);
            assertThat(observe(Outcome.SLOW, 60)).containsOnly(DiskFault.UNKNOWN);
        }
        assertThat(observe(Outcome.STALLED, 8)).endsWith(DiskFault.HUNG);
        assertThat(observe(Outcome.SLOW, 60)).containsOnly(DiskFault.HUNG);
    }

    @Test
    void relapse_doublesTheWait_untilTheDiskHasWorkedForLong() {
        for (int wait : List.of(5, 10, 20)) {
            failAndRecoverAfter(wait);
        }
        observe(Outcome.WRITTEN, 320);
        failAndRecoverAfter(5);
    }

    private void failAndRecoverAfter(int tests) {
        observe(Outcome.REFUSED, 1);
        assertThat(observe(Outcome.WRITTEN, tests))
                .endsWith(DiskFault.READ_ONLY, DiskFault.UNKNOWN);
    }

    @Test
    void neededBrick_returnsAfterOneWrite() {
        assertThat(watch.observe(Outcome.REFUSED, true)).isEqualTo(DiskFault.READ_ONLY);
        assertThat(watch.observe(Outcome.WRITTEN, true)).isEqualTo(DiskFault.UNKNOWN);
    }
}
