package io.aplomb.platform.node;

import io.aplomb.host.metrics.PrometheusWriter;
import io.aplomb.platform.usage.Availability;
import io.aplomb.platform.usage.Metric;
import io.aplomb.platform.usage.Part;
import io.aplomb.platform.usage.UsageReport;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The Prometheus metrics of the history's last minute: one gauge for each metric of each kind of
 * part.
 */
final class UsageMetrics {
    private static final String PREFIX = "aplomb_history_";
    private static final String HELP = "The value of the history's last whole minute.";

    private UsageMetrics() {}

    /** Returns the page, in the text format. */
    static String page(UsageReport minute) {
        PrometheusWriter writer = new PrometheusWriter();
        Map<String, PrometheusWriter.Metric> gauges = new HashMap<>();
        for (UsageReport.Series each : minute.series()) {
            Double value = each.values().getLast();
            if (value != null) {
                gauges.computeIfAbsent(name(each), name -> writer.gauge(name, HELP))
                        .add(value / divisor(each.unit()), labels(each));
            }
        }
        for (Availability each : minute.availability()) {
            long observedMs = each.upMs() + each.downMs();
            if (observedMs > 0) {
                gauges.computeIfAbsent(
                                PREFIX + "application_available_ratio",
                                name -> writer.gauge(name, HELP))
                        .add(
                                (double) each.upMs() / observedMs,
                                List.of("name", each.application()));
            }
        }
        return writer.text();
    }

    private static String name(UsageReport.Series series) {
        String unit =
                switch (series.unit()) {
                    case PERCENT -> "_ratio";
                    case BYTES -> "_bytes";
                    case BYTES_PER_SECOND -> "_bytes_per_second";
                    case PER_SECOND -> "_per_second";
                    case MILLISECONDS -> "_seconds";
                    case NUMBER -> "";
                };
        Part.Kind kind =
                series.part().kind() == Part.Kind.DISK ? Part.Kind.MACHINE : series.part().kind();
        return (PREFIX + kind + "_" + series.metric() + unit).toLowerCase(Locale.ROOT);
    }

    /** Prometheus uses base units. */
    private static int divisor(Metric.Unit unit) {
        return unit == Metric.Unit.PERCENT ? 100 : unit == Metric.Unit.MILLISECONDS ? 1_000 : 1;
    }

    private static List<String> labels(UsageReport.Series series) {
        return Stream.of(
                        List.of("machine", series.machine()), List.of("name", series.part().name()))
                .filter(label -> !label.getLast().isEmpty())
                .flatMap(List::stream)
                .toList();
    }
}
