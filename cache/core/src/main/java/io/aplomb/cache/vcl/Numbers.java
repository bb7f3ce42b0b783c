package io.aplomb.cache.vcl;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Text forms of the numeric types of VCL. A parser returns null for malformed text. */
public final class Numbers {
    /** The largest integer of RFC 8941, section 3.3.1, which is also VCL's. */
    static final long MAX_INTEGER = 999_999_999_999_999L;

    /** The same section allows 12 digits before the point of a real. */
    private static final double REAL_LIMIT = 1e12;

    private static final Pattern INTEGER = Pattern.compile("\\s*+(-?\\d{1,15})\\s*+");
    private static final Pattern QUANTITY =
            Pattern.compile(
                    "\\s*+(-?(?:\\d{1,12}\\.\\d{0,3}|\\d{1,15}(?![.\\d])|\\.\\d{1,3}))\\d*+\\s*+([a-zA-Z]*+)\\s*+");
    private static final Map<String, Double> SECONDS =
            Map.of(
                    "ms",
                    1e-3,
                    "s",
                    1.0,
                    "m",
                    60.0,
                    "h",
                    3600.0,
                    "d",
                    86_400.0,
                    "w",
                    604_800.0,
                    "y",
                    31_536_000.0);
    private static final List<String> SIZES = List.of("", "k", "m", "g", "t", "p");

    private Numbers() {}

    /** Formats a real with three decimals. */
    static String format(double value) {
        if (!Double.isFinite(value) || Math.abs(value) >= REAL_LIMIT) {
            throw new VclFailure("REAL overflow converting to string");
        }
        return new BigDecimal(value).setScale(3, RoundingMode.HALF_EVEN).toPlainString();
    }

    static String formatInteger(long value) {
        if (value > MAX_INTEGER || value < -MAX_INTEGER) {
            throw new VclFailure("INT overflow converting to string");
        }
        return Long.toString(value);
    }

    static @Nullable Long integer(String text) {
        Matcher match = INTEGER.matcher(text);
        return match.matches() ? Long.valueOf(match.group(1)) : null;
    }

    /** Parses a real, of which three decimals are significant. */
    public static @Nullable Double real(String text) {
        Matcher match = QUANTITY.matcher(text);
        return match.matches() && match.group(2).isEmpty() ? Double.valueOf(match.group(1)) : null;
    }

    /** Parses a duration such as {@code 1.5m} into seconds. */
    public static @Nullable Double duration(String text) {
        Matcher match = QUANTITY.matcher(text);
        Double unit = match.matches() ? SECONDS.get(match.group(2)) : null;
        return unit == null ? null : Double.valueOf(Double.parseDouble(match.group(1)) * unit);
    }

    /** Parses a size such as {@code 10}, {@code 256m} or {@code 1.5KB} into bytes. */
    public static @Nullable Long bytes(String text) {
        Matcher match = QUANTITY.matcher(text);
        if (!match.matches()) {
            return null;
        }
        String unit = match.group(2).toLowerCase(Locale.ROOT);
        int power = SIZES.indexOf(unit.endsWith("b") ? unit.substring(0, unit.length() - 1) : unit);
        double size = Math.scalb(Double.parseDouble(match.group(1)), 10 * power);
        boolean fractionOfByte = power == 0 && size != Math.rint(size);
        return power < 0 || size < 0 || fractionOfByte ? null : Long.valueOf((long) size);
    }
}
