package io.aplomb.monitoring.availability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AvailabilityClassTest {

    private static final double MINUTE_MS = 60_000;

    /** Table 1 of the thesis rounds a year to 500,000 minutes. */
    @ParameterizedTest
    @CsvSource({
        "1, 0.9, 50000",
        "2, 0.99, 5000",
        "3, 0.999, 500",
        "4, 0.9999, 50",
        "5, 0.99999, 5",
        "6, 0.999999, 0.5",
        "7, 0.9999999, 0.05"
    })
    void classes_areThoseOfTableau1(int number, double availability, double minutes) {
        AvailabilityClass found = AvailabilityClass.of(availability).orElseThrow();
        assertThat(found.number()).isEqualTo(number);
        assertThat(found.downtimePerYearMs() / MINUTE_MS).isCloseTo(minutes, withinPercentage(6));
        assertThat(
                        AvailabilityClass.of(availability - 1e-9)
                                .map(AvailabilityClass::number)
                                .orElse(0))
                .isEqualTo(number - 1);
    }

    /** The table of levels in Module 16: 3.65 days, 8.76 hours, and so on. */
    @ParameterizedTest
    @CsvSource({
        "0.99, 315360, 25920",
        "0.999, 31536, 2628",
        "0.9999, 3153.6, 262.8",
        "0.99999, 315.6, 26.3"
    })
    void downtimes_areThoseOfModule16(double availability, double yearS, double monthS) {
        AvailabilityClass found = AvailabilityClass.of(availability).orElseThrow();
        assertThat(found.downtimePerYearMs() / 1000.0).isCloseTo(yearS, withinPercentage(0.2));
        assertThat(found.downtimePerMonthMs() / 1000.0).isCloseTo(monthS, withinPercentage(1.5));
    }

    @Test
    void row_measuredForADay_isNotOfTheHighestClass() {
        long dayMs = 86_400_000;
        AvailabilityObjective everyMinute = new AvailabilityObjective("web", 0.999, 60_000);
        AvailabilityMetrics perfect = new AvailabilityMetrics(0, dayMs, dayMs, 0, 0, 0);
        AvailabilityReport.Row day =
                new AvailabilityReport.Row("http", "web", everyMinute, perfect, List.of());
        assertThat(day.downtimeClass()).contains(AvailabilityClass.WELL_MANAGED);
        AvailabilityMetrics year = new AvailabilityMetrics(0, 365 * dayMs, 365 * dayMs, 0, 0, 0);
        assertThat(
                        new AvailabilityReport.Row("http", "web", everyMinute, year, List.of())
                                .downtimeClass())
                .contains(AvailabilityClass.HIGH);
        assertThat(perfect.budgetLeftMs(0.999)).isEqualTo(86_400);
        assertThat(
                        new AvailabilityMetrics(0, dayMs, dayMs - 100_000, 100_000, 0, 1)
                                .budgetLeftMs(0.999))
                .isEqualTo(-13_600);
    }
}
