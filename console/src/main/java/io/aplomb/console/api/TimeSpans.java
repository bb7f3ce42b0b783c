package io.aplomb.console.api;

import io.aplomb.console.http.HttpStatusException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parser for time spans such as {@code 90s}, {@code 15m}, {@code 24h} and {@code 30d}. */
final class TimeSpans {

    /** The syntax, also published in the OpenAPI description. */
    static final String PATTERN = "^([1-9][0-9]{0,8})([smhd])$";

    private static final Pattern FORM = Pattern.compile(PATTERN);

    /** Exceeds every retention period. */
    private static final Duration LONGEST = Duration.ofDays(3660);

    private TimeSpans() {}

    /**
     * Parses a time span, capped at about ten years.
     *
     * @param name the parameter name for the error message
     */
    static Duration read(String name, String text) throws HttpStatusException {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new HttpStatusException(
                    HttpStatusException.BAD_REQUEST,
                    name + " must be a time such as 90s, 15m, 24h or 30d, not '" + text + "'.",
                    "");
        }
        long number = Long.parseLong(matcher.group(1));
        Duration time =
                switch (matcher.group(2)) {
                    case "s" -> Duration.ofSeconds(number);
                    case "m" -> Duration.ofMinutes(number);
                    case "h" -> Duration.ofHours(number);
                    default -> Duration.ofDays(number);
                };
        return time.compareTo(LONGEST) > 0 ? LONGEST : time;
    }
}
