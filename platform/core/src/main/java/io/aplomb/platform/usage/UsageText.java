package io.aplomb.platform.usage;

import io.aplomb.base.TextTable;
import io.aplomb.base.text.Amounts;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** A {@link UsageReport} as text, with a small plot for each series. */
public final class UsageText {
    /** The number of points that fits a terminal of 100 columns. */
    public static final int POINTS = 48;

    private static final int SHOWN_OUTAGES = 5;

    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final UsageReport report;
    private final StringBuilder text = new StringBuilder();

    private UsageText(UsageReport report) {
        this.report = report;
    }

    /** Returns the text. It leaves out the series that have been zero throughout. */
    public static String of(UsageReport report) {
        UsageText out = new UsageText(report);
        Steps steps = report.steps();
        out.text.append(
                "From %s to %s (UTC). Each bar is %s.\n"
                        .formatted(
                                time(steps.fromMs()),
                                time(steps.toMs()),
                                Amounts.time(steps.stepMs() / 1_000)));
        if (report.series().isEmpty()) {
            return out.text + "Nothing was recorded in this period.\n";
        }
        out.plots();
        report.traffic().forEach(out::pages);
        report.availability().forEach(out::availability);
        out.marks();
        return out.text.toString();
    }

    private static String time(long timeMs) {
        return TIME.format(Instant.ofEpochMilli(timeMs));
    }

    private void plots() {
        List<List<String>> rows = new ArrayList<>();
        String heading = "";
        for (UsageReport.Series series : report.series()) {
            if (peak(series) > 0) {
                if (!heading.equals(heading(series.part()))) {
                    heading = heading(series.part());
                    rows.add(List.of("", "", "", ""));
                    rows.add(List.of(heading, "", markers(), ""));
                }
                rows.add(
                        List.of(
                                "  " + label(series),
                                series.machine(),
                                bars(series),
                                summary(series)));
            }
        }
        text.append(rows.isEmpty() ? "" : TextTable.of(rows));
    }

    private static String heading(Part part) {
        return switch (part.kind()) {
            case MACHINE, DISK -> "machines";
            case APPLICATION, WORKER, DATABASE -> part.name();
        };
    }

    private static String label(UsageReport.Series series) {
        return switch (series.metric()) {
            case DISK_USED -> "disk " + series.part().name().replaceFirst(".{4,}(.{16})", "...$1");
            case MEMORY_USED -> "memory";
            case MEMORY_KILLS -> "out of memory";
            default -> series.metric().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }

    private static double peak(UsageReport.Series series) {
        return known(series).max().orElse(0);
    }

    private static DoubleStream known(UsageReport.Series series) {
        return series.values().stream().mapToDouble(value -> value == null ? 0 : value);
    }

    /** The plots of one metric have the same scale, so that machines can be compared. */
    private String bars(UsageReport.Series series) {
        double top =
                series.metric() == Metric.DISK_USED || series.metric() == Metric.MEMORY_USED
                        ? 100
                        : report.series().stream()
                                .filter(it -> it.part().equals(series.part()))
                                .filter(it -> it.metric() == series.metric())
                                .mapToDouble(UsageText::peak)
                                .max()
                                .orElseThrow();
        StringBuilder bars = new StringBuilder();
        for (Double value : series.values()) {
            int last = BARS.length() - 1;
            bars.append(
                    value == null
                            ? ' '
                            : BARS.charAt(
                                    Math.clamp((long) Math.ceil(value / top * last), 0, last)));
        }
        return bars.toString();
    }

    private String summary(UsageReport.Series series) {
        double peak = peak(series);
        Steps steps = report.steps();
        String when = time(steps.fromMs() + series.values().indexOf(peak) * steps.stepMs());
        return series.metric().summary() == Metric.Summary.COUNT
                ? "%d in all, most at %s".formatted(Math.round(known(series).sum()), when)
                : "up to %s, at %s".formatted(amount(peak, series.unit()), when);
    }

    private static String amount(double value, Metric.Unit unit) {
        String number =
                String.format(Locale.ROOT, value < 10 && value % 1 != 0 ? "%.2f" : "%.0f", value);
        return switch (unit) {
            case PERCENT -> number + " %";
            case BYTES -> Amounts.size((long) value);
            case BYTES_PER_SECOND ->
                    String.format(Locale.ROOT, "%.0f KiB/s", Math.ceil(value / 1_024));
            case PER_SECOND -> number + "/s";
            case MILLISECONDS -> number + " ms";
            case NUMBER -> number;
        };
    }

    private String markers() {
        char[] line = " ".repeat(report.steps().points()).toCharArray();
        for (Mark mark : report.marks()) {
            int point = report.steps().point(mark.timeMs());
            line[point] = line[point] == ' ' || line[point] == letter(mark) ? letter(mark) : '*';
        }
        return new String(line);
    }

    private static char letter(Mark mark) {
        return switch (mark.kind()) {
            case RELEASE, FAILED_RELEASE -> 'R';
            case PRIMARY, MACHINE_LOST, MACHINE_BACK -> 'F';
            case MAINTENANCE -> 'M';
            case ALARM, REQUESTS_MISSED -> 'A';
        };
    }

    private void pages(UsageReport.Traffic traffic) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("  PAGE", "REQUESTS", "ERRORS", "MEAN", "LONGEST"));
        Stream.concat(traffic.slowest().stream(), traffic.failing().stream())
                .distinct()
                .forEach(page ->
                        rows.add(
                                List.of(
                                        "  " + page.name(),
                                        Long.toString(page.count()),
                                        Long.toString(page.errors()),
                                        page.meanMs() + " ms",
                                        page.longestMs() + " ms")));
        text.append(
                        "\n%s had %d request(s) and %d error(s). Its slowest and most failing pages:\n"
                                .formatted(
                                        traffic.application(), traffic.count(), traffic.errors()))
                .append(TextTable.of(rows));
    }

    /** The share is never rounded up. */
    private void availability(Availability it) {
        long observedMs = it.upMs() + it.downMs();
        if (observedMs == 0) {
            return;
        }
        List<Span> outages = it.outages();
        text.append(
                "\n%s was available for %s %% of the %s in which it was observed, with %d outage(s)%s\n"
                        .formatted(
                                it.application(),
                                BigDecimal.valueOf(100_000 * it.upMs() / observedMs, 3)
                                        .stripTrailingZeros()
                                        .toPlainString(),
                                Amounts.time(observedMs / 1_000),
                                outages.size(),
                                outages.isEmpty() ? "." : ". The longest:"));
        outages.stream()
                .sorted(Comparator.comparingLong(Span::durationMs).reversed())
                .limit(SHOWN_OUTAGES)
                .forEach(each ->
                        text.append(
                                "  %s  %s\n"
                                        .formatted(
                                                time(each.fromMs()),
                                                Amounts.time(
                                                        Math.ceilDiv(each.durationMs(), 1_000)))));
    }

    private void marks() {
        text.append(report.marks().isEmpty() ? "" : "\nevents\n");
        for (Mark mark : report.marks()) {
            text.append(
                    "  %s  %s  %s\n"
                            .formatted(
                                    time(mark.timeMs()),
                                    letter(mark),
                                    sentence(mark).replaceAll("\\p{Cc}+\\s*", " ")));
        }
    }

    private static String sentence(Mark mark) {
        String subject = mark.subject();
        return switch (mark.kind()) {
            case RELEASE -> "%s got release %s".formatted(subject, mark.text());
            case FAILED_RELEASE -> "a release of %s failed: %s".formatted(subject, mark.text());
            case PRIMARY -> "%s became the primary of %s".formatted(mark.text(), subject);
            case MACHINE_LOST -> subject + " left the cluster";
            case MACHINE_BACK -> subject + " joined the cluster";
            case MAINTENANCE -> "the maintenance of %s began".formatted(subject);
            case ALARM -> mark.text();
            case REQUESTS_MISSED ->
                    "the history and the log of %s lack requests".formatted(subject);
        };
    }
}
