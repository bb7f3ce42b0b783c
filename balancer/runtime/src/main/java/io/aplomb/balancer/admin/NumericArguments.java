package io.aplomb.balancer.admin;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Parsers for numeric command arguments. */
final class NumericArguments {

    private static final int MAX_DIGITS = 10;

    private NumericArguments() {}

    /**
     * Parses a positive duration with an optional unit (s, m, h or d). Returns seconds, or null if
     * it is invalid.
     */
    static @Nullable Long seconds(String text) {
        if (!text.matches("[1-9][0-9]{0,6}[smhd]?")) {
            return null;
        }
        TimeUnit unit =
                switch (text.charAt(text.length() - 1)) {
                    case 'm' -> TimeUnit.MINUTES;
                    case 'h' -> TimeUnit.HOURS;
                    case 'd' -> TimeUnit.DAYS;
                    default -> TimeUnit.SECONDS;
                };
        return unit.toSeconds(Long.parseLong(text.replaceFirst("[smhd]", "")));
    }

    /** Parses an unsigned number of at most ten digits. Returns null if it is invalid. */
    static @Nullable Long natural(String text) {
        boolean digits =
                !text.isEmpty()
                        && text.length() <= MAX_DIGITS
                        && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return digits ? Long.valueOf(text) : null;
    }
}
