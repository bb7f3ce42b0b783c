package io.aplomb.platform.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.monitoring.availability.AvailabilityMetrics;
import io.aplomb.monitoring.availability.AvailabilityReport;
import io.aplomb.monitoring.availability.Ledger;
import io.aplomb.platform.usage.Availability;
import io.aplomb.platform.usage.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

class AvailabilityMeterTest {
    @Test
    void ledger_givesTheMonitorsReportTheSameTimes() {
        List<Span> periods =
                List.of(
                        new Span("web", Span.State.UP, 1_000, 9_000),
                        new Span("web", Span.State.DOWN, 9_000, 12_000),
                        new Span("web", Span.State.UP, 20_000, 21_000));
        String text = AvailabilityMeter.ledger(List.of(new Availability("web", 0, 0, periods)));

        AvailabilityReport.Row row = Ledger.read(text, 0).report(0, 30_000).services().getFirst();

        assertThat(row.group() + ":" + row.name()).isEqualTo("platform:web");
        assertThat(row.metrics()).isEqualTo(new AvailabilityMetrics(0, 30_000, 9_000, 3_000, 0, 1));
    }
}
