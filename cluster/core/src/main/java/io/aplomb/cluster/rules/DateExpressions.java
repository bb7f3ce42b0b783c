package io.aplomb.cluster.rules;

import io.aplomb.base.time.IsoTimes;
import io.aplomb.base.time.LibcNumbers;
import io.aplomb.cluster.model.Element;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluator for {@code date_expression}, with its {@code duration} and {@code date_spec}.
 *
 * <p>Source: Pacemaker Explained, "Date/Time Expressions".
 */
final class DateExpressions {

    /** The time-of-day units of a duration, by attribute name. */
    private static final Map<String, TemporalUnit> SMALL_UNITS =
            Map.of(
                    "hours", ChronoUnit.HOURS,
                    "minutes", ChronoUnit.MINUTES,
                    "seconds", ChronoUnit.SECONDS);

    private DateExpressions() {}

    static boolean holds(Element expression, RuleInput input) {
        OffsetDateTime now = input.now();
        OffsetDateTime start = time(expression.attribute("start"), input);
        OffsetDateTime end = time(expression.attribute("end"), input);
        Optional<Element> duration = expression.child("duration");
        if (start != null && end == null && duration.isPresent()) {
            end = plus(start, duration.get());
        }
        String operation = expression.attribute("operation", "in_range").toLowerCase(Locale.ROOT);
        return switch (operation) {
            case "in_range" ->
                    (start != null || end != null)
                            && (start == null || !now.isBefore(start))
                            && (end == null || !now.isAfter(end));
            case "date_spec" -> matches(expression.childOrEmpty("date_spec"), now);
            case "gt" -> start != null && now.isAfter(start);
            case "lt" -> end != null && now.isBefore(end);
            default -> false;
        };
    }

    private static @Nullable OffsetDateTime time(@Nullable String text, RuleInput input) {
        return text == null
                ? null
                : IsoTimes.parse(text, input.now(), input.localZone()).orElse(null);
    }

    /**
     * Adds a duration to a time. Adding years keeps the day of the year, not the day of the month.
     * On overflow, returns the maximum time.
     */
    private static OffsetDateTime plus(OffsetDateTime start, Element duration) {
        try {
            long years = amount(duration, "years");
            LocalDate date = start.toLocalDate();
            LocalDate later =
                    years == 0
                            ? date
                            : LocalDate.ofYearDay(Math.toIntExact(date.getYear() + years), 1)
                                    .plusDays(date.getDayOfYear() - 1L);
            later =
                    later.plusMonths(amount(duration, "months"))
                            .plusWeeks(amount(duration, "weeks"))
                            .plusDays(amount(duration, "days"));
            OffsetDateTime end = later.atTime(start.toOffsetTime());
            for (Map.Entry<String, TemporalUnit> unit : SMALL_UNITS.entrySet()) {
                end = end.plus(amount(duration, unit.getKey()), unit.getValue());
            }
            return end;
        } catch (DateTimeException | ArithmeticException overflow) {
            return OffsetDateTime.MAX;
        }
    }

    /** Returns a duration field, or 0 if it does not fit in 32 bits. */
    private static long amount(Element duration, String unit) {
        long amount = LibcNumbers.parseLong(duration.attribute(unit, "")).value();
        return amount == (int) amount ? amount : 0;
    }

    private static boolean matches(Element spec, OffsetDateTime now) {
        return inRange(spec, "years", now.getYear())
                && inRange(spec, "months", now.getMonthValue())
                && inRange(spec, "monthdays", now.getDayOfMonth())
                && inRange(spec, "hours", now.getHour())
                && inRange(spec, "minutes", now.getMinute())
                && inRange(spec, "seconds", now.getSecond())
                && inRange(spec, "yeardays", now.getDayOfYear())
                && inRange(spec, "weekyears", now.get(IsoFields.WEEK_BASED_YEAR))
                && inRange(spec, "weeks", now.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR))
                && inRange(spec, "weekdays", now.get(ChronoField.DAY_OF_WEEK))
                && inRange(spec, "moon", moonPhase(now.toLocalDate()));
    }

    /**
     * Matches a field against a number or a range, which may be open at either end. An invalid
     * range matches everything.
     */
    private static boolean inRange(Element spec, String field, int actual) {
        String range = spec.attribute(field);
        if (range == null) {
            return true;
        }
        if (range.startsWith("-")) {
            LibcNumbers.ParsedLong high = LibcNumbers.parseLong(range, 1);
            return !isLast(high, range) || actual <= high.value();
        }
        LibcNumbers.ParsedLong low = LibcNumbers.parseLong(range);
        if (isLast(low, range)) {
            return actual == low.value();
        }
        if (!low.exact() || range.charAt(low.end()) != '-') {
            return true;
        }
        if (low.end() + 1 == range.length()) {
            return actual >= low.value();
        }
        LibcNumbers.ParsedLong high = LibcNumbers.parseLong(range, low.end() + 1);
        return !isLast(high, range) || (actual >= low.value() && actual <= high.value());
    }

    private static boolean isLast(LibcNumbers.ParsedLong number, String text) {
        return number.exact() && number.end() == text.length();
    }

    /** Returns the moon phase from 0 (new) through 4 (full) to 7, using NetHack's algorithm. */
    static int moonPhase(LocalDate date) {
        int golden = date.getYear() % 19 + 1;
        int epact = (11 * golden + 18) % 30;
        if ((epact == 25 && golden > 11) || epact == 24) {
            epact++;
        }
        return ((date.getDayOfYear() + epact) * 6 + 11) % 177 / 22 & 7;
    }
}
