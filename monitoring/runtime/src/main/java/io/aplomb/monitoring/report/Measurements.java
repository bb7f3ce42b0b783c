package io.aplomb.monitoring.report;

import io.aplomb.monitoring.availability.AvailabilityReport;
import io.aplomb.monitoring.availability.Ledger;
import java.time.Duration;
import java.util.List;

/** From the ledgers of machines to what people want to know. Pure. */
public final class Measurements {

    private Measurements() {}

    /**
     * Of a time that ends now, as JSON.
     *
     * @param ledgers texts of {@link io.aplomb.monitoring.node.MonitorFiles#ledger}
     */
    public static String json(List<String> ledgers, Duration since, long nowMs) {
        return AvailabilityJson.of(report(ledgers, since, nowMs));
    }

    static AvailabilityReport report(List<String> ledgers, Duration since, long nowMs) {
        return Ledger.together(ledgers.stream().map(text -> Ledger.read(text, 0)).toList())
                .report(nowMs - since.toMillis(), nowMs);
    }
}
