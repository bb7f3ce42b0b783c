package io.aplomb.platform.job;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The five time fields of crontab(5), in a time zone. Immutable.
 *
 * <p>Unless the schedule names every hour, a time that a change of the clocks repeats is due once,
 * and one that it skips is due at the change.
 */
public final class Schedule {
    /** February 29 can be eight years away. */
    private static final int SEARCHED_DAYS = 9 * 366;

    private static final int HOURS = 24;
    private static final Pattern ITEM =
            Pattern.compile("(?:\\*|(\\w+)(?:-(\\w+))?)(?:/([1-9][0-9]?))?");

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;

    /** Whether both fields for days are restricted, in which case one match is enough. */
    private final boolean eitherDay;

    private final ZoneId zone;

    private record Field(String label, int first, int last, String names) {
        BitSet parse(String text) {
            BitSet values = new BitSet();
            for (String item : text.split(",", -1)) {
                Matcher parts = ITEM.matcher(item);
                if (!parts.matches()) {
                    throw invalid(item);
                }
                boolean single = parts.group(1) != null && parts.group(3) == null;
                int from = parts.group(1) == null ? first : number(parts.group(1));
                int to = parts.group(2) != null ? number(parts.group(2)) : single ? from : last;
                int step = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
                if (from < first || to > last || from > to) {
                    throw invalid(item);
                }
                IntStream.iterate(from, each -> each <= to, each -> each + step)
                        .forEach(values::set);
            }
            return values;
        }

        /** Returns a number below the range for an unknown name. */
        private int number(String text) {
            return text.matches("[0-9]{1,2}")
                    ? Integer.parseInt(text)
                    : first + List.of(names.split(" ", -1)).indexOf(text.toLowerCase(Locale.ROOT));
        }

        private IllegalArgumentException invalid(String item) {
            return new IllegalArgumentException(
                    "'%s' is not valid for the %s, which is from %d to %d"
                            .formatted(item, label, first, last));
        }
    }

    /**
     * Parses a schedule.
     *
     * @throws IllegalArgumentException with a message for the user, if it is invalid or never due
     */
    public Schedule(String text, ZoneId zone) {
        String[] fields = text.strip().split("\\s+", -1);
        if (fields.length != 5) {
            throw new IllegalArgumentException("a schedule has five fields");
        }
        this.zone = zone;
        minutes = new Field("minute", 0, 59, "").parse(fields[0]);
        hours = new Field("hour", 0, 23, "").parse(fields[1]);
        days = new Field("day", 1, 31, "").parse(fields[2]);
        months =
                new Field("month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec")
                        .parse(fields[3]);
        weekdays = new Field("weekday", 0, 7, "sun mon tue wed thu fri sat").parse(fields[4]);
        weekdays.set(7, weekdays.get(0) || weekdays.get(7));
        eitherDay = !fields[2].startsWith("*") && !fields[4].startsWith("*");
        if (dates(LocalDate.EPOCH).findFirst().isEmpty()) {
            throw new IllegalArgumentException("no year has this date");
        }
    }

    /** Returns the first due time after a time. Both are in milliseconds since the epoch. */
    public long nextMs(long afterMs) {
        return dates(LocalDate.ofInstant(Instant.ofEpochMilli(afterMs), zone))
                .flatMap(date -> times(date).flatMap(this::instants).sorted())
                .mapToLong(Instant::toEpochMilli)
                .filter(each -> each > afterMs)
                .findFirst()
                // A date on a given weekday can be decades away.
                .orElse(Long.MAX_VALUE);
    }

    private Stream<LocalDate> dates(LocalDate from) {
        return from.datesUntil(from.plusDays(SEARCHED_DAYS)).filter(this::matches);
    }

    private boolean matches(LocalDate date) {
        boolean day = days.get(date.getDayOfMonth());
        boolean weekday = weekdays.get(date.getDayOfWeek().getValue());
        return months.get(date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
    }

    private Stream<LocalDateTime> times(LocalDate date) {
        return hours.stream()
                .boxed()
                .flatMap(hour -> minutes.stream().mapToObj(minute -> date.atTime(hour, minute)));
    }

    private Stream<Instant> instants(LocalDateTime time) {
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (hours.cardinality() == HOURS) {
            return offsets.stream().map(time::toInstant);
        }
        return Stream.of(
                offsets.isEmpty()
                        ? zone.getRules().getTransition(time).getInstant()
                        : time.toInstant(offsets.getFirst()));
    }
}
