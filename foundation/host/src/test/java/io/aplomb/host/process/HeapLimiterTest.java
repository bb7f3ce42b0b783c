package io.aplomb.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapLimiterTest {
    private static final long MB = 1 << 20;

    private final HeapLimiter limiter = new HeapLimiter();
    private long heapBytes = 30 * MB;
    private int collections;

    private void round(long liveBytes, long garbageBytes) {
        heapBytes = Math.max(heapBytes, liveBytes) + garbageBytes;
        if (limiter.isDue(heapBytes)) {
            collections++;
            heapBytes = liveBytes;
            limiter.collected(heapBytes);
        }
    }

    @Test
    void heap_withConstantGarbage_staysBounded() {
        for (int i = 0; i < 1000; i++) {
            round(30 * MB, MB);
            assertThat(heapBytes).isLessThanOrEqualTo(40 * MB);
        }
        assertThat(collections).isLessThan(100);
    }

    @Test
    void heap_afterALargeRequest_shrinksAndIsThenLeftAlone() {
        round(200 * MB, 0);
        for (int i = 0; i < 1000; i++) {
            round(30 * MB, 0);
        }
        assertThat(heapBytes).isEqualTo(30 * MB);
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void heap_afterAnOperationOfAnHour_shrinksWithinEightMinutes() {
        for (int i = 0; i < 3600; i++) {
            round(200 * MB, 0);
        }
        assertThat(collections).isLessThan(12);
        for (int i = 0; i < 480; i++) {
            round(30 * MB, 0);
        }
        assertThat(heapBytes).isEqualTo(30 * MB);
    }
}
