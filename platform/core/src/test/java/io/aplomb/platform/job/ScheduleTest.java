package io.aplomb.platform.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.OffsetDateTime;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
    private static final ZoneId PARIS = ZoneId.of("Europe/Paris");

    /** In 2026, the clocks of Paris change on March 29 and October 25. January 1 is a Thursday. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "30 3 * * *|2026-01-01T03:30+01:00|2026-01-02T03:30+01:00",
                "5,10-40/15 * * * *|2026-01-01T00:10+01:00|2026-01-01T00:25+01:00",
                "0 0 * * 0|2026-01-01T00:00+01:00|2026-01-04T00:00+01:00",
                "0 0 13 * FRI|2026-01-01T00:00+01:00|2026-01-02T00:00+01:00",
                "0 0 */2 * fri|2026-01-01T00:00+01:00|2026-01-09T00:00+01:00",
                "0 0 29 feb *|2026-01-01T00:00+01:00|2028-02-29T00:00+01:00",
                "30 2 * * *|2026-03-29T00:00+01:00|2026-03-29T03:00+02:00",
                "30 2 * * *|2026-10-25T02:30+02:00|2026-10-26T02:30+01:00",
                "*/30 * * * *|2026-10-25T02:30+02:00|2026-10-25T02:00+01:00"
            })
    void nextTime_followsTheFieldsAndTheZone(
            String text, OffsetDateTime after, OffsetDateTime next) {
        assertThat(new Schedule(text, PARIS).nextMs(after.toInstant().toEpochMilli()))
                .isEqualTo(next.toInstant().toEpochMilli());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* * * *",
                "60 * * * *",
                "*/0 * * * *",
                "5-1 * * * *",
                "1, * * * *",
                "* * * foo *",
                "0 0 30 2 *"
            })
    void invalidSchedule_isRejected(String text) {
        assertThatThrownBy(() -> new Schedule(text, PARIS))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
