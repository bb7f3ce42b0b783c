package io.aplomb.balancer.haproxy.value;

import java.util.regex.Pattern;

/**
 * Detection of placeholder addresses copied from documentation, such as {@code 192.168.6.ABC:8989}
 * or {@code 10.0.x.x}. A placeholder has four parts: the first is a number, and at least one other
 * consists of up to three capital letters or of x, y, z or n.
 */
public final class Placeholders {

    public static final String MESSAGE_SUFFIX = "is a placeholder; put your own address";

    private static final String PART = "(?:[0-9]{1,3}|[A-Z]{1,3}|[xyzn]{1,3})";

    private static final Pattern QUAD =
            Pattern.compile(
                    "(?:[a-z0-9+]+@)?[0-9]{1,3}(?:\\." + PART + "){3}(?:[:/][0-9A-Za-z+-]*)?");

    private static final Pattern NUMBERS_ONLY =
            Pattern.compile("(?:[a-z0-9+]+@)?[0-9]+(?:\\.[0-9]+){3}(?:[:/].*)?");

    private Placeholders() {}

    public static boolean isPlaceholder(String text) {
        return QUAD.matcher(text).matches() && !NUMBERS_ONLY.matcher(text).matches();
    }

    /** Returns the error message for a placeholder. */
    public static String message(String text) {
        return "'" + text + "' " + MESSAGE_SUFFIX;
    }
}
