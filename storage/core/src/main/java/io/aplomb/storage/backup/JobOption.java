package io.aplomb.storage.backup;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A setting of a job. All of them can be changed at any time. */
public enum JobOption {
    EVERY("1d", Syntax.INTERVAL_OR_OFF, "the interval between backups, or off"),
    AT("02:00", Syntax.TIME, "the time of day, in UTC, from which the intervals count"),
    KEEP("7", Syntax.POSITIVE, "the number of newest verified backups to keep"),
    KEEP_DAILY("7", Syntax.COUNT, "the days of which the last verified backup is kept"),
    KEEP_WEEKLY("4", Syntax.COUNT, "the weeks of which the last verified backup is kept"),
    MAX_AGE(
            "",
            Syntax.INTERVAL_OR_OFF,
            "the age of the last verified backup that causes an alert (two intervals)"),
    ARCHIVE_EVERY(
            "1m",
            Syntax.INTERVAL_OR_OFF,
            "the interval between copies of a database's log, or off"),
    EXCLUDE("", Syntax.TEXT, "restic patterns, separated by commas, of files to leave out"),
    SCRATCH_DIRECTORY("/var/tmp", Syntax.PATH, "the directory for trial restores");

    /** The counts have two digits, because every commit carries the list of backups. */
    private enum Syntax {
        INTERVAL_OR_OFF(
                "[1-9]\\d{0,3}[smhd]|off", "an interval such as 90s, 15m, 6h or 1d, or off"),
        TIME("([01]\\d|2[0-3]):[0-5]\\d", "a time such as 02:00"),
        POSITIVE("[1-9]\\d?", "a number from 1 to 99"),
        COUNT("\\d\\d?", "a number from 0 to 99"),
        TEXT("\\P{Cntrl}*", "a text without control characters"),
        PATH("(/[\\w.+@-]+)+", "an absolute path without spaces or quotes");

        private final Pattern pattern;
        private final String expected;

        Syntax(String pattern, String expected) {
            this.pattern = Pattern.compile(pattern);
            this.expected = expected;
        }
    }

    private final String defaultValue;
    private final Syntax syntax;
    private final String description;

    JobOption(String defaultValue, Syntax syntax, String description) {
        this.defaultValue = defaultValue;
        this.syntax = syntax;
        this.description = description;
    }

    /** Returns the name that users write, such as {@code max-age}. */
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
        return syntax.pattern.matcher(value).matches()
                ? Optional.empty()
                : Optional.of(
                        "'%s' is not a valid %s; expected %s"
                                .formatted(value, label(), syntax.expected));
    }
}
