package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.watch.Presence;
import java.util.List;
import java.util.Optional;

/**
 * How available everything was between two moments, in milliseconds since 1970.
 *
 * @param services by name
 * @param layers by name
 */
public record AvailabilityReport(long fromMs, long toMs, List<Row> services, List<Row> layers) {

    /** Keeps copies. */
    public AvailabilityReport {
        services = List.copyOf(services);
        layers = List.copyOf(layers);
    }

    /**
     * A service, or a layer.
     *
     * @param group of a service; empty for a layer
     */
    public record Row(
            String name,
            String group,
            Expectation expectation,
            Figures figures,
            List<Period> periods) {
        /** Keeps a copy. */
        public Row {
            periods = List.copyOf(periods);
        }

        /**
         * The class that the measurement shows. One that is better than that would need a longer
         * measurement: an outage between two questions is not seen.
         */
        public Optional<DowntimeClass> downtimeClass() {
            if (figures.availability().isEmpty()) {
                return Optional.empty();
            }
            double unseen = (double) expectation.intervalMs() / figures.measuredMs();
            return DowntimeClass.of(
                    Math.min(figures.availability().getAsDouble(), 1 - Math.min(1, unseen)));
        }
    }

    /** A part of the time, and the worst of it. */
    public record Period(long fromMs, long toMs, Presence presence) {}
}
