package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parsers for nginx's times, sizes and numbers (nginx manual, "Configuration file measurement
 * units").
 */
final class Quantities {

    private static final Pattern PART = Pattern.compile("(\\d{1,9})(ms|[smhdwMy]?) ?");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,12})([kKmMgG]?)");

    private Quantities() {}

    /**
     * Parses a time such as {@code 30}, {@code 500ms} or {@code 1m30s}. The default unit is
     * seconds.
     */
    static long timeMs(ConfigToken token, NginxDiagnostics findings) throws InvalidLineException {
        Matcher part = PART.matcher(token.text());
        long totalMs = 0;
        int end = 0;
        while (part.find() && part.start() == end) {
            totalMs += Long.parseLong(part.group(1)) * unitMs(part.group(2));
            end = part.end();
        }
        if (end == 0 || end < token.text().length()) {
            throw findings.refuse(
                    token,
                    "'%s' is not a time".formatted(token.text()),
                    "write for example 30s or 1m30s");
        }
        return totalMs;
    }

    private static long unitMs(String unit) {
        return switch (unit) {
            case "ms" -> 1;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            case "d" -> 86_400_000;
            case "w" -> 7 * 86_400_000L;
            case "M" -> 30 * 86_400_000L;
            case "y" -> 365 * 86_400_000L;
            default -> 1_000;
        };
    }

    /** Parses a size such as {@code 512}, {@code 10k}, {@code 1m} or {@code 2g}. */
    static long bytes(ConfigToken token, NginxDiagnostics findings) throws InvalidLineException {
        Matcher size = SIZE.matcher(token.text());
        if (!size.matches()) {
            throw findings.refuse(
                    token,
                    "'%s' is not a size".formatted(token.text()),
                    "write for example 10k or 1m");
        }
        long number = Long.parseLong(size.group(1));
        return switch (size.group(2)) {
            case "k", "K" -> number << 10;
            case "m", "M" -> number << 20;
            case "g", "G" -> number << 30;
            default -> number;
        };
    }

    static int number(ConfigToken at, String text, int min, int max, NginxDiagnostics findings)
            throws InvalidLineException {
        try {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw findings.refuse(
                at,
                "'%s' is not a number from %d to %d".formatted(text, min, max),
                "write digits only");
    }
}
