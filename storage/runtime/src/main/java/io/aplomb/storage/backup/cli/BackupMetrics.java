package io.aplomb.storage.backup.cli;

import io.aplomb.api.platform.BackupStatus;
import io.aplomb.host.metrics.PrometheusWriter;
import java.util.List;

/** The Prometheus metrics of backups. */
public final class BackupMetrics {
    private static final String METRIC = "aplomb_backup_";

    private BackupMetrics() {}

    /** Returns the page, in the text format. */
    public static String page(List<BackupStatus> statuses) {
        PrometheusWriter page = new PrometheusWriter();
        var last =
                page.gauge(
                        METRIC + "last_verified_timestamp_seconds",
                        "When the last verified backup began; 0 if there is none.");
        var size = page.gauge(METRIC + "last_verified_size_bytes", "The size of its data.");
        var count = page.gauge(METRIC + "verified", "The number of verified backups.");
        var overdue =
                page.gauge(METRIC + "overdue", "Whether the last verified backup is too old.");
        var archived =
                page.gauge(
                        METRIC + "log_archived_timestamp_seconds",
                        "The time to which the database's log is archived.");
        var problems = page.gauge(METRIC + "problems", "The number of problems.");
        for (BackupStatus each : statuses) {
            List<String> labels = List.of("backup", each.name(), "destination", each.destination());
            last.add(each.verified().lastAtMs() / 1000.0, labels);
            size.add((double) each.verified().lastBytes(), labels);
            count.add(each.verified().count(), labels);
            overdue.add(each.verified().overdue() ? 1 : 0, labels);
            problems.add(each.problems().size(), labels);
            if (each.archivedUntilMs() > 0) {
                archived.add(each.archivedUntilMs() / 1000.0, labels);
            }
        }
        return page.text();
    }
}
