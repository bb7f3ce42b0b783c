package io.aplomb.balancer.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdleHeapTrimmerTest {

    private final IdleHeapTrimmer trimmer = new IdleHeapTrimmer();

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

    private long collections(long heapBytes, IntUnaryOperator usedBytes) {
        return IntStream.range(0, 100)
                .filter(period -> trimmer.isDue(heapBytes, usedBytes.applyAsInt(period)))
                .count();
    }
}
