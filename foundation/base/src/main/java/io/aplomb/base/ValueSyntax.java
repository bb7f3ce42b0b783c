package io.aplomb.base;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The form that the value of a {@link Setting} must have. */
public enum ValueSyntax {
    PORT(
            "[1-9]\\d{0,3}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d\\d|655[0-2]\\d|6553[0-5]",
            "a port from 1 to 65535"),
    PORT_OR_OFF(PORT),
    COUNT("[1-9]\\d{0,6}", "a positive whole number"),
    LARGE_COUNT("[1-9]\\d{0,8}", "a positive whole number"),
    LARGE_COUNT_OR_OFF(LARGE_COUNT),
    ONE_TO_99("[1-9]\\d?", "a number from 1 to 99"),
    ZERO_TO_99("\\d\\d?", "a number from 0 to 99"),
    INTERVAL_OR_OFF("[1-9]\\d{0,3}[smhd]|off", "an interval such as 90s, 15m, 6h or 1d, or off"),
    TIME_OF_DAY("([01]\\d|2[0-3]):[0-5]\\d", "a time such as 02:00"),
    PATH("(/[\\w.+@-]+)+", "an absolute path without spaces or quotes"),
    /** A path that may contain a placeholder in braces. */
    PATH_TEMPLATE("(/[\\w.+@{}-]+)+", "an absolute path without spaces or quotes"),
    ANY_PATH_OR_EMPTY("/\\P{Cntrl}+|", "an absolute path"),
    ADDRESSES_OR_EMPTY(
            "(?:(?:(?:\\d{1,3}\\.){3}\\d{1,3}|[0-9a-fA-F]*:[0-9a-fA-F:.]+)(?:,(?!$)|$))*",
            "IP addresses, separated by commas"),
    NETWORKS_OR_ANY(
            "any|(?:(?:(?:(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)(?:/(?:3[0-2]|[12]?\\d))?|[0-9a-fA-F]*:[0-9a-fA-F:.]+(?:/\\d{1,3})?)(?:,(?!$)|$))*",
            "addresses or networks, separated by commas, or any"),
    NAME_OR_EMPTY("[\\w.:-]{0,253}", "a name of letters, digits, '_', '.', ':' and '-'"),
    SQL_NAME("[a-z_][a-z0-9_]{0,31}", "up to 32 lower-case letters, digits and '_'"),
    SECRET_NAME("[\\w.-]{1,64}", "the name of a secret"),
    NODE_OR_NONE("[\\w.-]{1,253}", "the name of a node, or none"),
    ALL_OR_CLUSTER("all|cluster", "all or cluster"),
    AUTO_CONTINUE_OR_BLOCK("auto|continue|block", "auto, continue or block"),
    INNODB_OR_ANY("innodb|any", "innodb or any"),
    PATTERNS_OR_EMPTY("[^\\s\\p{Cntrl}]{0,4096}", "names without spaces, separated by commas"),
    CACHE_OR_DURABLE("cache|durable", "cache or durable"),
    TEXT("\\P{Cntrl}*", "a text without control characters");

    private final Pattern pattern;
    private final String expected;

    ValueSyntax(String pattern, String expected) {
        this.pattern = Pattern.compile(pattern);
        this.expected = expected;
    }

    /** Creates a syntax that also accepts {@code off}. */
    ValueSyntax(ValueSyntax other) {
        this(other.pattern.pattern() + "|off", other.expected + ", or off");
    }

    boolean accepts(String value) {
        return pattern.matcher(value).matches();
    }

    String expected() {
        return expected;
    }

    /**
     * Returns the milliseconds of a valid {@link #INTERVAL_OR_OFF}; empty if it is off or empty.
     */
    public static OptionalLong intervalMs(String text) {
        if (text.isEmpty() || text.equals("off")) {
            return OptionalLong.empty();
        }
        long count = Long.parseLong(text.substring(0, text.length() - 1));
        return OptionalLong.of(
                switch (text.charAt(text.length() - 1)) {
                    case 's' -> Duration.ofSeconds(count).toMillis();
                    case 'm' -> Duration.ofMinutes(count).toMillis();
                    case 'h' -> Duration.ofHours(count).toMillis();
                    default -> Duration.ofDays(count).toMillis();
                });
    }
}
