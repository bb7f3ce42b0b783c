package io.aplomb.monitoring.mon;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parser for Mon's durations, such as {@code 30s}, {@code 5m}, {@code 1.5h} and {@code 1d}. */
public final class TimeValue {

    private static final Pattern FORM = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)([dhms])");

    private TimeValue() {}

    /** Returns milliseconds, or empty if the text is invalid or rounds to zero. */
    public static OptionalLong ms(String text) {
        Matcher matcher = FORM.matcher(text.toLowerCase(Locale.ROOT));
        if (!matcher.matches()) {
            return OptionalLong.empty();
        }
        long unitMs =
                switch (matcher.group(2)) {
                    case "d" -> 86_400_000;
                    case "h" -> 3_600_000;
                    case "m" -> 60_000;
                    default -> 1_000;
                };
        long ms =
                new BigDecimal(matcher.group(1))
                        .multiply(BigDecimal.valueOf(unitMs))
                        .setScale(0, RoundingMode.HALF_UP)
                        .longValueExact();
        return ms == 0 ? OptionalLong.empty() : OptionalLong.of(ms);
    }
}
