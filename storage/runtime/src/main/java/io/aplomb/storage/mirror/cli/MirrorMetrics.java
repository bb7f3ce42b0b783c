package io.aplomb.storage.mirror.cli;

import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.host.metrics.PrometheusWriter;
import java.util.List;

/** The Prometheus metrics of mirrors. */
public final class MirrorMetrics {
    private MirrorMetrics() {}

    /** Returns the page, in the text format. */
    public static String page(List<MirrorStatus> mirrors) {
        PrometheusWriter page = new PrometheusWriter();
        var lag = page.gauge("aplomb_mirror_lag_seconds", "The age of the last complete run.");
        var epoch =
                page.gauge(
                        "aplomb_mirror_epoch",
                        "The number that rises with each change of direction.");
        var problems = page.gauge("aplomb_mirror_problems", "The number of problems.");
        for (MirrorStatus each : mirrors) {
            List<String> labels = List.of("mirror", each.name());
            if (each.lagMs() >= 0) {
                lag.add(each.lagMs() / 1000.0, labels);
            }
            epoch.add((double) each.epoch(), labels);
            problems.add(each.problems().size(), labels);
        }
        return page.text();
    }
}
