package io.aplomb.balancer.upstream.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.Resilience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutlierHistoryTest {
    private static final Resilience.Ejection SETTINGS = new Resilience.Ejection(2, 100, 500, 30);

    private final OutlierHistory history = new OutlierHistory();

    @Test
    void failures_withASuccessBetween_makeNoOutlier() {
        assertThat(history.failed(SETTINGS, 0)).isFalse();
        history.succeeded();
        assertThat(history.failed(SETTINGS, 0)).isFalse();
        assertThat(history.failed(SETTINGS, 0)).isTrue();
    }

    @Test
    void failures_duringAnEjection_doNotCount() {
        history.eject(SETTINGS, 0);
        assertThat(history.failed(SETTINGS, 99)).isFalse();
        assertThat(history.failed(SETTINGS, 100)).isFalse();
    }

    @Test
    void ejections_inARow_doubleUpToTheMaximum_andResetAfterAHealthyPeriod() {
        assertThat(history.eject(SETTINGS, 0)).isEqualTo(100);
        for (long lengthMs : new long[] {200, 400, 500, 500}) {
            assertThat(history.eject(SETTINGS, history.untilMs() + 499)).isEqualTo(lengthMs);
        }
        assertThat(history.eject(SETTINGS, history.untilMs() + 500)).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({"1,0,false", "2,0,true", "2,1,false", "8,2,true", "7,3,false"})
    void mayEject_allowsTheConfiguredShareButNeverTheLastServer(
            int serving, int ejected, boolean allowed) {
        assertThat(OutlierHistory.mayEject(SETTINGS, serving, ejected)).isEqualTo(allowed);
    }
}
