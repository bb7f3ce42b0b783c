package io.aplomb.databases.dump;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A product and its release series. Immutable.
 *
 * @param product {@code PostgreSQL}, {@code MariaDB} or {@code MySQL}
 * @param minor the second number of the series, which is 0 for PostgreSQL
 */
public record ServerVersion(String product, int major, int minor) {
    private static final String POSTGRESQL = "PostgreSQL";
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})(?:\\.(\\d{1,4}))?");

    /** Returns the version in a text such as {@code 15.4 (Debian 15.4-1)}. */
    public static Optional<ServerVersion> ofPostgresql(String text) {
        Matcher numbers = NUMBERS.matcher(text);
        return numbers.find()
                ? Optional.of(new ServerVersion(POSTGRESQL, Integer.parseInt(numbers.group(1)), 0))
                : Optional.empty();
    }

    /** Returns the version in a text such as {@code 8.4.2} or {@code 5.5.5-10.11.6-MariaDB-log}. */
    public static Optional<ServerVersion> ofMysql(String text) {
        Matcher numbers = NUMBERS.matcher(text.replace("5.5.5-", ""));
        if (!numbers.find() || numbers.group(2) == null) {
            return Optional.empty();
        }
        return Optional.of(
                new ServerVersion(
                        text.contains("MariaDB") ? "MariaDB" : "MySQL",
                        Integer.parseInt(numbers.group(1)),
                        Integer.parseInt(numbers.group(2))));
    }

    /** Returns whether this is the same product as another, and not older. */
    public boolean includes(ServerVersion other) {
        return product.equals(other.product)
                && (major > other.major || (major == other.major && minor >= other.minor));
    }

    @Override
    public String toString() {
        return product + " " + major + (product.equals(POSTGRESQL) ? "" : "." + minor);
    }
}
