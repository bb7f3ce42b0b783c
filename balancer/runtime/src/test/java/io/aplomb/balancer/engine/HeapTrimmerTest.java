package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {

    private final HeapTrimmer trimmer = new HeapTrimmer();

    @Test
    void heap_thatIsCollectedRegularly_isLeftAlone() {
        assertThat(collections(100, period -> 20 + period % 5 * 10)).isZero();
    }

    @Test
    void heap_idle_isCollectedOnceAfterEachGrowth() {
        assertThat(collections(100, _ -> 50)).isOne();
        assertThat(collections(30, _ -> 15)).isZero();
        assertThat(collections(80, period -> 15 + period / 10)).isOne();
    }

    @Test
    void heap_busyAndMostlyEmpty_isCollectedAtALimitedRate() {
        assertThat(collections(500 << 20, period -> (40 + period % 2 * 100) << 20))
                .isBetween(8L, 10L);
    }

    @Test
    void heap_busyAndSmallOrHalfFull_isLeftAlone() {
        assertThat(collections(90 << 20, period -> (10 + period % 2 * 50) << 20)).isZero();
        assertThat(collections(500 << 20, period -> (250 + period % 2 * 100) << 20)).isZero();
    }

    private long collections(long heapBytes, IntUnaryOperator usedBytes) {
        return IntStream.range(0, 100)
                .filter(period -> trimmer.isDue(heapBytes, usedBytes.applyAsInt(period)))
                .count();
    }
}
