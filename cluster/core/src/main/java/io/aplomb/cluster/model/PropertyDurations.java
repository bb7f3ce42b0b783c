package io.aplomb.cluster.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parser and formatter for durations in cluster properties: {@code 300ms}, {@code 5} (seconds),
 * {@code 2min}.
 */
public final class PropertyDurations {

    private static final Pattern DURATION =
            Pattern.compile("(\\d{1,9})\\s*(ms|msec|s|sec|m|min|h|hr)?");
    private static final long SECOND_MS = 1_000;
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 3_600_000;

    private PropertyDurations() {}

    /** Parses a duration into milliseconds; empty if the text is invalid. */
    public static Optional<Long> ms(String text) {
        Matcher duration = DURATION.matcher(text);
        if (!duration.matches()) {
            return Optional.empty();
        }
        String unit = duration.group(2) == null ? "s" : duration.group(2);
        long unitMs =
                switch (unit) {
                    case "ms", "msec" -> 1;
                    case "m", "min" -> MINUTE_MS;
                    case "h", "hr" -> HOUR_MS;
                    default -> SECOND_MS;
                };
        return Optional.of(Long.parseLong(duration.group(1)) * unitMs);
    }

    /** Formats a duration in the largest unit that represents it exactly. */
    public static String format(long ms) {
        if (ms % HOUR_MS == 0) {
            return ms / HOUR_MS + "h";
        }
        if (ms % MINUTE_MS == 0) {
            return ms / MINUTE_MS + "min";
        }
        return ms % SECOND_MS == 0 ? ms / SECOND_MS + "s" : ms + "ms";
    }
}
