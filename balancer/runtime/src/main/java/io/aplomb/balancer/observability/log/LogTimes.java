package io.aplomb.balancer.observability.log;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Timestamp formatter for log headers, which caches the text of the current second. Not
 * thread-safe.
 */
final class LogTimes {

    private static final long US_PER_SECOND = 1_000_000;
    private static final DateTimeFormatter BSD =
            DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss", Locale.US);
    private static final DateTimeFormatter ISO_SECOND =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.US);
    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xxx", Locale.US);

    private long second = Long.MIN_VALUE;
    private String bsdText = "";
    private String isoText = "";
    private String offsetText = "";
    private int year;

    /** Formats a time such as {@code Oct 5 14:10:11}. */
    String bsd(long wallUs, ZoneId zone) {
        updateCache(wallUs, zone);
        return bsdText;
    }

    int year(long wallUs, ZoneId zone) {
        updateCache(wallUs, zone);
        return year;
    }

    /** Appends a time such as {@code 2026-10-05T14:10:11.000123+02:00}. */
    void appendIso(StringBuilder out, long wallUs, ZoneId zone) {
        updateCache(wallUs, zone);
        String micros = Long.toString(Math.floorMod(wallUs, US_PER_SECOND) + US_PER_SECOND);
        out.append(isoText).append('.').append(micros, 1, micros.length()).append(offsetText);
    }

    private void updateCache(long wallUs, ZoneId zone) {
        long epochSecond = Math.floorDiv(wallUs, US_PER_SECOND);
        if (epochSecond == second) {
            return;
        }
        second = epochSecond;
        ZonedDateTime time = Instant.ofEpochSecond(epochSecond).atZone(zone);
        year = time.getYear();
        bsdText = BSD.format(time);
        isoText = ISO_SECOND.format(time);
        offsetText = OFFSET.format(time.getOffset());
    }
}
