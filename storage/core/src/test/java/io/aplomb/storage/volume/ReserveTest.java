package io.aplomb.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReserveTest {
    private static final long GIB = 1L << 30;

    @Test
    void room_leavesATenthOfTheDisk_butAtMostFourGibibytes() {
        assertThat(new Reserve(20 * GIB, 10 * GIB).roomBytes()).isEqualTo(8 * GIB);
        assertThat(new Reserve(500 * GIB, 10 * GIB).roomBytes()).isEqualTo(6 * GIB);
        assertThat(new Reserve(20 * GIB, GIB).roomBytes()).isZero();
    }

    @Test
    void fileLimit_isTheRoom_exceptForAHeal() {
        Reserve reserve = new Reserve(20 * GIB, 3 * GIB);

        assertThat(reserve.fileLimitBytes(false)).isEqualTo(GIB);
        assertThat(reserve.fileLimitBytes(true)).isEqualTo(20 * GIB);
    }

    @Test
    void fileLimit_withoutRoom_stopsHealsToo() {
        Reserve reserve = new Reserve(20 * GIB, 2 * GIB);

        assertThat(reserve.fileLimitBytes(false)).isEqualTo(Reserve.MIN_LIMIT_BYTES);
        assertThat(reserve.fileLimitBytes(true)).isEqualTo(Reserve.MIN_LIMIT_BYTES);
    }
}
