package io.aplomb.storage.mirror;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A setting of a mirror. All of them can be changed while it runs. */
public enum MirrorOption {
    INTERVAL("5", "the seconds between the end of one run and the start of the next"),
    MAX_LAG("300", "the seconds of lag above which an alert is sent"),
    MAX_DELETIONS("1000", "the deletions in one run above which the mirror stops, or off"),
    KEEP_DAYS("7", "the days for which deleted and overwritten files are kept"),
    VERIFY_INTERVAL("86400", "the seconds between two comparisons of all contents, or off"),
    BANDWIDTH("off", "the limit in KiB per second, or off"),
    EXCLUDE("", "rsync patterns, separated by commas, of files that are not copied");

    private static final String OFF = "off";
    private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,8}");
    private static final Pattern PATTERNS = Pattern.compile("\\P{Cntrl}*");

    private final String defaultValue;
    private final String description;

    MirrorOption(String defaultValue, String description) {
        this.defaultValue = defaultValue;
        this.description = description;
    }

    /** Returns the option that has a label. */
    public static Optional<MirrorOption> of(String label) {
        return Arrays.stream(values()).filter(each -> each.label().equals(label)).findFirst();
    }

    /** Returns the name that users write, such as {@code max-lag}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the value that applies if none is set. */
    public String defaultValue() {
        return defaultValue;
    }

    /** Returns the text for the usage message. */
    public String description() {
        return description;
    }

    /** Returns why a value is invalid, or empty if it is valid. */
    public Optional<String> problem(String value) {
        boolean optional = this == MAX_DELETIONS || this == VERIFY_INTERVAL || this == BANDWIDTH;
        if (this == EXCLUDE) {
            return PATTERNS.matcher(value).matches()
                    ? Optional.empty()
                    : Optional.of("a pattern cannot contain control characters");
        }
        return COUNT.matcher(value).matches() || (optional && value.equals(OFF))
                ? Optional.empty()
                : Optional.of(
                        "'%s' is not a valid %s; expected a positive whole number%s"
                                .formatted(value, label(), optional ? ", or off" : ""));
    }

    /** Returns the value of a numeric option, or {@link Long#MAX_VALUE} if it is off. */
    static long number(String value) {
        return value.equals(OFF) ? Long.MAX_VALUE : Long.parseLong(value);
    }
}
