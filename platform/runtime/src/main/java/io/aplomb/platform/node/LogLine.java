package io.aplomb.platform.node;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One line of an application's logs.
 *
 * @param timeUs microseconds since the epoch, by the clock of its machine
 * @param source such as {@code server-8080}, {@code job-cleanup} or {@code access}
 */
public record LogLine(long timeUs, String source, String text) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    /** The digits of a time in the files that have one on each line. */
    private static final int TIME_CHARS = 16;

    /** Reads a line that begins with its time, or returns empty if it does not. */
    static Optional<LogLine> parse(String source, String stored) {
        if (stored.length() <= TIME_CHARS || stored.charAt(TIME_CHARS) != ' ') {
            return Optional.empty();
        }
        try {
            long timeUs = Long.parseLong(stored, 0, TIME_CHARS, 10);
            return Optional.of(new LogLine(timeUs, source, stored.substring(TIME_CHARS + 1)));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Returns the form that {@link #parse} reads, with its newline. */
    String stored() {
        String time = Long.toString(timeUs);
        return "0".repeat(Math.max(0, TIME_CHARS - time.length())) + time + " " + text + "\n";
    }

    /** Returns the {@link #printable} text after its time, its machine and its source. */
    public String labeled(String machine) {
        String time = TIME.format(Instant.EPOCH.plus(timeUs, ChronoUnit.MICROS));
        return "%s %s %s: %s".formatted(time, machine, source, printable());
    }

    /**
     * Returns the text without the control characters, with which an application could command
     * root's terminal.
     */
    public String printable() {
        return printable(text);
    }

    static String printable(String text) {
        return CONTROL.matcher(COLOR.matcher(text).replaceAll("")).replaceAll(" ").stripTrailing();
    }
}
