package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.rpc.Json;
import io.aplomb.platform.usage.LoggedRequest;
import io.aplomb.platform.usage.Metric;
import io.aplomb.platform.usage.Part;
import io.aplomb.platform.usage.Span;
import io.aplomb.platform.usage.Steps;
import io.aplomb.platform.usage.Usage;
import io.aplomb.platform.usage.UsageReport;
import io.aplomb.platform.usage.UsageTotals;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class UsageMetricsTest {
    @Test
    void page_hasBaseUnits_andAllThatTheDashboardAsksFor() throws IOException {
        Usage usage = new Usage("node1", 0);
        usage.cover(Usage.MINUTE_MS);
        for (Part.Kind kind :
                List.of(Part.Kind.APPLICATION, Part.Kind.WORKER, Part.Kind.DATABASE)) {
            for (Metric metric :
                    List.of(Metric.PROCESSOR, Metric.MEMORY, Metric.STARTS, Metric.MEMORY_KILLS)) {
                usage.add(new Part(kind, "web"), metric, 3_000);
            }
        }
        EnumSet.range(Metric.PROCESSOR, Metric.MEMORY_KILLS).stream()
                .filter(it -> it != Metric.DISK_USED)
                .forEach(it -> usage.add(Part.MACHINE, it, 60));
        EnumSet.range(Metric.CONNECTIONS, Metric.SIZE)
                .forEach(it -> usage.add(new Part(Part.Kind.DATABASE, "database"), it, 250));
        usage.add(new Part(Part.Kind.DISK, "/srv"), Metric.DISK_USED, 80);
        usage.add(new LoggedRequest("web", "GET / HTTP/1.1", 500, 10));
        usage.add(new Span("web", Span.State.UP, 0, 60_000));
        usage.add(new Span("web", Span.State.DOWN, 0, 15_000));
        UsageTotals totals = new UsageTotals(new Steps(0, Usage.MINUTE_MS, 1));
        totals.accept(usage);

        String page = UsageMetrics.page(Json.read(Json.write(totals.report()), UsageReport.class));

        assertThat(page.lines())
                .contains(
                        "aplomb_history_worker_processor_ratio{machine=\"node1\",name=\"web\"} 0.5",
                        "aplomb_history_machine_disk_used_ratio{machine=\"node1\",name=\"/srv\"} 0.8",
                        "aplomb_history_database_lag_seconds{machine=\"node1\",name=\"database\"} 0.25",
                        "aplomb_history_application_duration_p95_seconds{name=\"web\"} 0.01",
                        "aplomb_history_application_available_ratio{name=\"web\"} 0.75");
        String dashboard =
                Files.readString(
                        ProjectDirectory.root().resolve("packaging/grafana-dashboard.json"));
        assertThat(Pattern.compile("aplomb_history_\\w+").matcher(dashboard).results())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(page).contains(name.group() + "{"));
    }
}
