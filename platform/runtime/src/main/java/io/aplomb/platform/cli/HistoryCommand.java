package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.daemon.platform.ApplicationQueries;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.usage.UsageReport;
import io.aplomb.platform.usage.UsageText;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/** The command {@code aplomb history}. */
record HistoryCommand(DaemonCluster cluster, PrintStream out) {
    private static final Duration USUAL_PERIOD = Duration.ofDays(1);

    /** A day then has a point for each minute. */
    private static final int JSON_POINTS = 1_440;

    void run(Arguments command) throws IOException {
        long nowMs = System.currentTimeMillis();
        long toMs =
                Math.min(
                        nowMs,
                        PeriodOptions.timeMs(command, PeriodOptions.UNTIL, nowMs).orElse(nowMs));
        long fromMs =
                PeriodOptions.timeMs(command, PeriodOptions.SINCE, nowMs)
                        .orElse(toMs - USUAL_PERIOD.toMillis());
        PeriodOptions.requireOrder(fromMs, toMs);
        boolean isJson = command.has(PlatformSpec.JSON);
        String machine =
                ApplicationQueries.node(cluster.snapshot())
                        .orElseThrow(() ->
                                new IOException("this machine has no platform; run: aplomb apply"));
        var period =
                new ApplicationQueries.Period(
                        fromMs, toMs, isJson ? JSON_POINTS : UsageText.POINTS);
        UsageReport report =
                Json.read(
                        cluster.local()
                                .transport()
                                .call(machine, ApplicationQueries.HISTORY, period),
                        UsageReport.class);
        for (String name : command.operands()) {
            if (!report.series().isEmpty()
                    && !report.names().contains(name)
                    && cluster.snapshot().machines().stream()
                            .noneMatch(each -> each.name().equals(name))) {
                throw new IOException(
                        "this period has no machine, application or database '%s'; %s"
                                .formatted(
                                        name,
                                        Suggestions.advice(name, List.copyOf(report.names()))));
            }
            report = report.only(name);
        }
        out.print(isJson ? Json.write(report) + "\n" : UsageText.of(report));
    }
}
