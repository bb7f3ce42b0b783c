package io.aplomb.databases.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RetainedLogTest {
    @Test
    void duringCopy_leavesHalfOfTheSpace_asTheLogGrows() {
        assertThat(RetainedLog.duringCopyMib(4_000, 1_000, 99_000)).isEqualTo(48_000);
        assertThat(RetainedLog.duringCopyMib(4_000, 60_000, 40_000)).isEqualTo(48_000);
    }

    @Test
    void duringCopy_onASmallDisk_isTheUsualLimit() {
        assertThat(RetainedLog.duringCopyMib(4_000, 1_000, 500)).isEqualTo(4_000);
    }

    @Test
    void affordable_isHalfOfTheRoom_howeverMuchTheLogHasTaken() {
        assertThat(RetainedLog.affordableMib(0, 540)).isEqualTo(270);
        assertThat(RetainedLog.affordableMib(690, -150)).isEqualTo(270);
        assertThat(RetainedLog.affordableMib(10, -150)).isEqualTo(16);
    }
}
