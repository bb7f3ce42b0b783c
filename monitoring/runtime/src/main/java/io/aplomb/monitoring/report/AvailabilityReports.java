package io.aplomb.monitoring.report;

import io.aplomb.monitoring.availability.AvailabilityReport;
import io.aplomb.monitoring.availability.Ledger;
import java.time.Duration;
import java.util.List;

/** Builder of availability reports from the ledgers of several machines. */
public final class AvailabilityReports {

    private AvailabilityReports() {}

    /**
     * Returns the JSON report for a period that ends at {@code nowMs}.
     *
     * @param ledgers texts returned by {@link io.aplomb.monitoring.node.MonitorFiles#ledger}
     */
    public static String json(List<String> ledgers, Duration since, long nowMs) {
        return AvailabilityJson.of(report(ledgers, since, nowMs));
    }

    static AvailabilityReport report(List<String> ledgers, Duration since, long nowMs) {
        return Ledger.merge(ledgers.stream().map(text -> Ledger.read(text, 0)).toList())
                .report(nowMs - since.toMillis(), nowMs);
    }
}
