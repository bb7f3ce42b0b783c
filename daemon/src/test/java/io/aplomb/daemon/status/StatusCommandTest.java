package io.aplomb.daemon.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.PlatformSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusCommandTest {
    private static final PlatformSnapshot OUTAGE =
            new PlatformSnapshot(0, "a", "a", null, List.of(StatusTextTest.machine("a")));
    private static final PlatformSnapshot NO_OUTAGE =
            new PlatformSnapshot(0, "a", "a", null, List.of());

    @Test
    void anOutageThatOnlyTheCacheHas_isNotReported() throws Exception {
        assertThat(StatusCommand.snapshot(List.of(OUTAGE, NO_OUTAGE).iterator()::next))
                .isSameAs(NO_OUTAGE);
    }

    @Test
    void anOutageThatLasts_isReportedAfterOneConfirmation() throws Exception {
        assertThat(StatusCommand.snapshot(List.of(OUTAGE, OUTAGE).iterator()::next))
                .isSameAs(OUTAGE);
    }

    @Test
    void withoutAnOutage_oneSnapshotIsTaken() throws Exception {
        assertThat(StatusCommand.snapshot(List.of(NO_OUTAGE).iterator()::next)).isSameAs(NO_OUTAGE);
    }
}
