package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.watch.AvailabilityState;
import java.util.List;
import java.util.Optional;

/**
 * Immutable availability report for a time range, given in epoch milliseconds.
 *
 * @param services sorted by name
 * @param layers sorted by name
 */
public record AvailabilityReport(long fromMs, long toMs, List<Row> services, List<Row> layers) {

    public AvailabilityReport {
        services = List.copyOf(services);
        layers = List.copyOf(layers);
    }

    /**
     * Availability of one service or layer.
     *
     * @param group the service's host group, or empty for a layer
     */
    public record Row(
            String name,
            String group,
            AvailabilityObjective expectation,
            AvailabilityMetrics metrics,
            List<Period> periods) {
        public Row {
            periods = List.copyOf(periods);
        }

        /**
         * Returns the best class that the measurement supports. An outage between two checks can go
         * undetected, so a higher class may require a longer measurement.
         */
        public Optional<AvailabilityClass> downtimeClass() {
            if (metrics.availability().isEmpty()) {
                return Optional.empty();
            }
            double undetectableShare = (double) expectation.intervalMs() / metrics.measuredMs();
            return AvailabilityClass.of(
                    Math.min(
                            metrics.availability().getAsDouble(),
                            1 - Math.min(1, undetectableShare)));
        }
    }

    /** Time range with the worst state observed in it. */
    public record Period(long fromMs, long toMs, AvailabilityState presence) {}
}
