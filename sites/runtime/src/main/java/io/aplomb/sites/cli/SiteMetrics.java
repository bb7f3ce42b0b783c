package io.aplomb.sites.cli;

import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.platform.SiteStatus.SiteCopy;
import io.aplomb.host.metrics.PrometheusWriter;
import java.util.List;

/** The Prometheus metrics of a site. */
public final class SiteMetrics {
    private SiteMetrics() {}

    /** Returns the page, in the text format. */
    public static String page(SiteStatus status) {
        PrometheusWriter page = new PrometheusWriter();
        List<String> site = List.of("site", status.name());
        page.gauge("aplomb_site_active", "1 if this site serves.")
                .add(status.step() == SiteStatus.SiteStep.ACTIVE ? 1 : 0, site);
        page.gauge("aplomb_site_epoch", "The number that rises with each grant of the ticket.")
                .add((double) status.epoch(), site);
        page.gauge("aplomb_site_problems", "The number of problems.")
                .add(status.problems().size(), site);
        var silence =
                page.gauge(
                        "aplomb_site_silence_seconds", "The age of the other site's last report.");
        if (status.silentMs() >= 0) {
            silence.add(status.silentMs() / 1000.0, site);
        }
        var lag =
                page.gauge(
                        "aplomb_site_lag_seconds",
                        "The age of the oldest write that the standby site may lack.");
        for (SiteCopy each : status.copies()) {
            if (each.lagMs() >= 0) {
                lag.add(
                        each.lagMs() / 1000.0,
                        List.of("site", status.name(), "kind", each.kind(), "name", each.name()));
            }
        }
        return page.text();
    }
}
