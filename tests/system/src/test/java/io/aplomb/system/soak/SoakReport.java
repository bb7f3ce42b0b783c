package io.aplomb.system.soak;

import java.io.PrintStream;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The progress output and the final table of a soak run. Thread-safe. */
final class SoakReport {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final String ROW = "%-24s %7s %9s %10s %10s %7s %7s%n";

    /**
     * A fault after which all checks passed.
     *
     * @param restarted the resources that were restarted or moved
     * @param durationMs the time from the injection until the cluster was at rest
     */
    record Passed(FaultKind kind, Impact impact, List<String> restarted, long durationMs) {}

    /** A fault after which a check failed. */
    record Failed(FaultKind kind, String message) {}

    private final PrintStream out;
    private final int planned;
    private final List<Passed> passed = new ArrayList<>();
    private final List<Failed> failed = new ArrayList<>();

    SoakReport(PrintStream out, int planned) {
        this.out = out;
        this.planned = planned;
    }

    synchronized void add(long seed, Passed fault) {
        passed.add(fault);
        progress(
                seed,
                "%s: %s; %.1f s%s"
                        .formatted(
                                fault.kind().label(),
                                fault.impact().details(),
                                fault.durationMs() / 1000.0,
                                fault.restarted().isEmpty()
                                        ? ""
                                        : "; restarted " + fault.restarted()));
    }

    synchronized void add(long seed, Failed fault) {
        failed.add(fault);
        progress(seed, "FAILED " + fault.kind().label() + ": " + fault.message());
    }

    private void progress(long seed, String text) {
        String now = LocalTime.now(ZoneId.systemDefault()).format(TIME);
        out.printf(
                "%s %d/%d seed %d %s%n", now, passed.size() + failed.size(), planned, seed, text);
    }

    synchronized List<Failed> failures() {
        return List.copyOf(failed);
    }

    synchronized void printTable() {
        out.printf(
                ROW, "fault", "passed", "harmless", "stretched", "restarted", "failed", "mean s");
        for (FaultKind kind : FaultKind.values()) {
            printRow(kind.label(), kind::equals);
        }
        printRow("total", _ -> true);
    }

    private void printRow(String label, Predicate<FaultKind> kinds) {
        List<Passed> rows = passed.stream().filter(each -> kinds.test(each.kind())).toList();
        long failures = failed.stream().filter(each -> kinds.test(each.kind())).count();
        if (rows.isEmpty() && failures == 0) {
            return;
        }
        out.printf(
                ROW,
                label,
                rows.size(),
                rows.stream().filter(each -> each.impact().isNone()).count(),
                rows.stream().filter(each -> each.impact().stretched()).count(),
                rows.stream().filter(each -> !each.restarted().isEmpty()).count(),
                failures,
                "%.1f"
                        .formatted(
                                rows.stream().mapToLong(Passed::durationMs).average().orElse(0)
                                        / 1000));
    }
}
