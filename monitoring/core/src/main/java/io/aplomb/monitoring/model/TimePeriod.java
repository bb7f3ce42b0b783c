package io.aplomb.monitoring.model;

import java.time.DayOfWeek;
import java.time.ZonedDateTime;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Times that come again, as Perl's Time::Period has them: {@code wd {Mon-Fri} hr {9am-4pm}}.
 *
 * @param text as it was written
 * @param parts it is any of these times; without parts it is never
 */
public record TimePeriod(String text, List<Part> parts) {

    /** Never. */
    public static final TimePeriod NEVER = new TimePeriod("none", List.of());

    /** At any time. */
    public static final TimePeriod ALWAYS = new TimePeriod("", List.of(new Part(Map.of())));

    /** Keeps a copy. */
    public TimePeriod {
        parts = List.copyOf(parts);
    }

    /** What a number counts. */
    public enum Scale {
        /** The year. */
        YEAR("yr", "year", 0, 9999),
        /** 1 is January. */
        MONTH("mo", "month", 1, 12),
        /** Of the month, each begins on a Sunday. */
        WEEK("wk", "week", 1, 6),
        /** Of the year. */
        DAY_OF_YEAR("yd", "yday", 1, 366),
        /** Of the month. */
        DAY_OF_MONTH("md", "mday", 1, 31),
        /** 1 is Sunday. */
        DAY_OF_WEEK("wd", "wday", 1, 7),
        /** Of the day. */
        HOUR("hr", "hour", 0, 23),
        /** Of the hour. */
        MINUTE("min", "minute", 0, 59),
        /** Of the minute. */
        SECOND("sec", "second", 0, 59);

        private final String code;
        private final String longName;
        private final int first;
        private final int last;

        Scale(String code, String longName, int first, int last) {
            this.code = code;
            this.longName = longName;
            this.first = first;
            this.last = last;
        }

        /** Whether somebody calls it so. */
        public boolean isCalled(String name) {
            return name.equals(code) || name.equals(longName);
        }

        /** Its short name. */
        public String code() {
            return code;
        }

        /** The least number. */
        public int first() {
            return first;
        }

        /** The greatest number. */
        public int last() {
            return last;
        }

        int of(ZonedDateTime time) {
            return switch (this) {
                case YEAR -> time.getYear();
                case MONTH -> time.getMonthValue();
                case WEEK -> weekOfMonth(time);
                case DAY_OF_YEAR -> time.getDayOfYear();
                case DAY_OF_MONTH -> time.getDayOfMonth();
                case DAY_OF_WEEK -> dayOfWeek(time.getDayOfWeek());
                case HOUR -> time.getHour();
                case MINUTE -> time.getMinute();
                case SECOND -> time.getSecond();
            };
        }

        private static int dayOfWeek(DayOfWeek day) {
            return day.getValue() % 7 + 1;
        }

        /** The first of the month is in week 1, whatever day it is. */
        private static int weekOfMonth(ZonedDateTime time) {
            int firstDay = dayOfWeek(time.withDayOfMonth(1).getDayOfWeek());
            return (time.getDayOfMonth() + firstDay - 2) / 7 + 1;
        }
    }

    /**
     * Numbers, both ends included.
     *
     * @param from where it is greater than the other end, the range goes over the turn
     */
    public record Range(int from, int to) {
        boolean includes(int number) {
            return from <= to ? from <= number && number <= to : number >= from || number <= to;
        }
    }

    /** For each scale one of its ranges holds. */
    public record Part(Map<Scale, List<Range>> ranges) {
        /** Keeps a copy. */
        public Part {
            Map<Scale, List<Range>> copy = new EnumMap<>(Scale.class);
            ranges.forEach((scale, list) -> copy.put(scale, List.copyOf(list)));
            ranges = Map.copyOf(copy);
        }

        boolean includes(ZonedDateTime time) {
            return ranges.entrySet().stream()
                    .allMatch(
                            each ->
                                    each.getValue().stream()
                                            .anyMatch(
                                                    range ->
                                                            range.includes(
                                                                    each.getKey().of(time))));
        }
    }

    /** Whether a time is in it. */
    public boolean includes(ZonedDateTime time) {
        return parts.stream().anyMatch(part -> part.includes(time));
    }
}
