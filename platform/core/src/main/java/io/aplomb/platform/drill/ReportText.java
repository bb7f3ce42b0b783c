package io.aplomb.platform.drill;

import io.aplomb.base.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The text form of a drill's report, and the words that it shares with the HTML form. */
public final class ReportText {
    static final List<String> COLUMNS =
            List.of(
                    "Event",
                    "Outage",
                    "Requests",
                    "Failed",
                    "Slow",
                    "Longest",
                    "Write pause",
                    "Lost writes",
                    "Recovery");

    private ReportText() {}

    /** Returns the report as a table and some sentences. */
    public static String of(Report report) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(COLUMNS.stream().map(each -> each.toUpperCase(Locale.ROOT)).toList());
        report.trials().forEach(each -> rows.add(cells(each)));
        return title(report)
                + "\n\n"
                + TextTable.of(rows)
                + "\n"
                + String.join("\n", remarks(report))
                + "\n"
                + verdict(report)
                + "\n";
    }

    /** Returns the result of one trial in a line, for the progress. */
    public static String line(Report.Trial trial) {
        return "outage %s, %d of %d requests failed"
                        .formatted(
                                seconds(trial.requests().outageMs()),
                                trial.requests().failed(),
                                trial.requests().sent())
                + trial.writes()
                        .map(
                                each ->
                                        ", %d of %d writes lost"
                                                .formatted(each.lost(), each.acknowledged()))
                        .orElse("");
    }

    static String title(Report report) {
        return "Drill of %s, %s".formatted(report.platform(), report.startedAt());
    }

    static List<String> cells(Report.Trial trial) {
        Report.Requests requests = trial.requests();
        return List.of(
                trial.event(),
                seconds(requests.outageMs()),
                Long.toString(requests.sent()),
                Long.toString(requests.failed()),
                Long.toString(requests.slow()),
                seconds(requests.longestMs()),
                trial.writes().map(each -> seconds(each.pauseMs())).orElse("-"),
                trial.writes().map(each -> each.lost() + " of " + each.acknowledged()).orElse("-"),
                trial.problem().isEmpty() ? seconds(trial.recoveryMs()) : "none");
    }

    static List<String> remarks(Report report) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "No request is retried. The outage is the time in which requests failed or took more than %s."
                        .formatted(seconds(report.slowMs())));
        for (Report.Trial each : report.trials()) {
            if (each.requests().failed() > 0) {
                lines.add(
                        "First failure after '%s': %s."
                                .formatted(each.event(), each.requests().firstFailure()));
            }
            if (!each.problem().isEmpty()) {
                lines.add("No recovery from '%s': %s.".formatted(each.event(), each.problem()));
            }
        }
        report.notTried().forEach(each -> lines.add("Not tried: " + each + "."));
        return lines;
    }

    static String verdict(Report report) {
        if (report.lostWrites() > 0) {
            return "FAILED: %d acknowledged write(s) were lost.".formatted(report.lostWrites());
        }
        if (!report.passed()) {
            return "FAILED: the platform did not recover.";
        }
        boolean wrote = report.trials().stream().anyMatch(each -> each.writes().isPresent());
        return "Passed: the platform recovered from %d event(s)%s."
                .formatted(report.trials().size(), wrote ? ", and lost no acknowledged write" : "");
    }

    static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1f s", ms / 1000.0);
    }
}
