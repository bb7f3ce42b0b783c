package io.aplomb.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AmountsTest {
    private static final long MIB = 1 << 20;

    @Test
    void progress_belowTheTotal_hasTheTimeLeft() {
        assertThat(Amounts.progress(0, MIB, 0)).isEqualTo("0.0 MiB of 1.0 MiB at 0.0 MiB/s");
        assertThat(Amounts.progress(100 * MIB, 300 * MIB, 10_000))
                .isEqualTo("100.0 MiB of 300.0 MiB at 10.0 MiB/s, about 20 s left");
        assertThat(Amounts.progress(1024 * MIB, 10_240 * MIB, 1_024_000))
                .isEqualTo("1.0 GiB of 10.0 GiB at 1.0 MiB/s, about 2 h 34 min left");
    }

    @Test
    void progress_justAfterASlowStart_hasNoTimeLeft() {
        assertThat(Amounts.progress(MIB, 10_240 * MIB, 5_000))
                .isEqualTo("1.0 MiB of 10.0 GiB at 0.2 MiB/s");
        assertThat(Amounts.progress(1024 * MIB, 1024 * 1024 * MIB, 10_000)).endsWith(" left");
    }

    @Test
    void progress_beyondTheEstimate_hasNoTotal() {
        assertThat(Amounts.progress(100 * MIB, MIB, 10_000)).isEqualTo("100.0 MiB at 10.0 MiB/s");
    }
}
