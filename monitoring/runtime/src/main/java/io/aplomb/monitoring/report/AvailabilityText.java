package io.aplomb.monitoring.report;

import io.aplomb.base.TextTable;
import io.aplomb.base.text.Messages;
import io.aplomb.monitoring.availability.AvailabilityClass;
import io.aplomb.monitoring.availability.AvailabilityMetrics;
import io.aplomb.monitoring.availability.AvailabilityReport;
import io.aplomb.monitoring.availability.AvailabilityReport.Row;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DecimalFormatSymbols;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** Text formatter for availability reports, in English or French. */
final class AvailabilityText {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
    private static final int DIGITS = 5;
    private static final long SECOND_MS = 1_000;
    private static final long MINUTE_MS = 60 * SECOND_MS;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final long DAY_MS = 24 * HOUR_MS;

    private final Messages messages;
    private final ZoneId zone;

    AvailabilityText(boolean french, ZoneId zone) {
        this.messages = Messages.of(AvailabilityText.class, french);
        this.zone = zone;
    }

    /** Returns the display name of an availability class. */
    static String title(AvailabilityClass downtimeClass, Messages messages) {
        return messages.get("class." + downtimeClass);
    }

    String of(AvailabilityReport report) {
        if (report.services().isEmpty()) {
            return messages.get("empty") + "\n";
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(headings(messages.get("column.service")));
        report.services().forEach(row -> rows.add(cells(row.group() + ":" + row.name(), row)));
        List<List<String>> layers = new ArrayList<>();
        layers.add(headings(messages.get("column.layer")));
        report.layers().forEach(row -> layers.add(cells(row.name(), row)));
        return messages.format("period", time(report.fromMs()), time(report.toMs()))
                + "\n\n"
                + TextTable.of(rows)
                + "\n"
                + TextTable.of(layers);
    }

    private String time(long ms) {
        return TIME.format(Instant.ofEpochMilli(ms).atZone(zone));
    }

    private List<String> headings(String first) {
        return List.of(
                first,
                messages.get("column.available"),
                messages.get("column.class"),
                messages.get("column.down"),
                messages.get("column.outages"),
                "MTBF",
                "MTTR",
                messages.get("column.budget"),
                messages.get("column.unmeasured"));
    }

    private List<String> cells(String name, Row row) {
        AvailabilityMetrics metrics = row.metrics();
        double target = row.expectation().target();
        return List.of(
                name,
                metrics.availability().isPresent()
                        ? percent(metrics.availability().getAsDouble())
                        : "-",
                row.downtimeClass()
                        .map(each -> each.number() + " " + title(each, messages))
                        .orElse("-"),
                duration(metrics.downMs()),
                Integer.toString(metrics.outages()),
                duration(metrics.mtbfMs()),
                duration(metrics.mttrMs()),
                target > 0 ? duration(metrics.budgetLeftMs(target)) : "-",
                duration(metrics.unknownMs()));
    }

    /** Returns the table of availability classes and their allowed downtime. */
    String classes() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(
                List.of(
                        messages.get("column.class"),
                        messages.get("column.available"),
                        messages.get("column.perYear"),
                        messages.get("column.perMonth"),
                        messages.get("column.rounded")));
        for (AvailabilityClass each : AvailabilityClass.values()) {
            rows.add(
                    List.of(
                            each.number() + " " + title(each, messages),
                            percent(each.availability()),
                            duration(each.downtimePerYearMs()),
                            duration(each.downtimePerMonthMs()),
                            messages.format(
                                    "classes.rounded", decimal(each.roundedMinutesPerYear()))));
        }
        return TextTable.of(rows) + "\n" + messages.get("classes.base") + "\n";
    }

    /** Formats a percentage, rounding down so that a service with an outage never shows 100 %. */
    private String percent(double share) {
        return decimal(
                        BigDecimal.valueOf(share)
                                .movePointRight(2)
                                .setScale(DIGITS, RoundingMode.DOWN))
                + " %";
    }

    private String decimal(BigDecimal number) {
        char separator = DecimalFormatSymbols.getInstance(messages.locale()).getDecimalSeparator();
        return number.stripTrailingZeros().toPlainString().replace('.', separator);
    }

    private String duration(OptionalLong ms) {
        return ms.isPresent() ? duration(ms.getAsLong()) : "-";
    }

    /** Formats a duration in its two largest units, such as 3 d 4 h, 52 min 33 s or 0.5 s. */
    String duration(long ms) {
        if (ms < 0) {
            return "-" + duration(-ms);
        }
        String day = messages.get("unit.day");
        if (ms >= DAY_MS) {
            return twoUnits(ms, DAY_MS, day, HOUR_MS, "h");
        }
        if (ms >= HOUR_MS) {
            return twoUnits(ms, HOUR_MS, "h", MINUTE_MS, "min");
        }
        if (ms >= MINUTE_MS) {
            return twoUnits(ms, MINUTE_MS, "min", SECOND_MS, "s");
        }
        return ms == 0 ? "0" : String.format(messages.locale(), "%.1f s", (double) ms / SECOND_MS);
    }

    private static String twoUnits(long ms, long unitMs, String unit, long smallMs, String small) {
        long rest = ms % unitMs / smallMs;
        return ms / unitMs + " " + unit + (rest == 0 ? "" : " " + rest + " " + small);
    }
}
