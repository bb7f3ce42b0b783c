package io.aplomb.host.logging;

import java.nio.file.Path;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A syslog destination.
 *
 * @param socket the unix datagram socket of the local syslog daemon
 * @param facility the facility number of syslog(3), 0 to 23
 * @param tag the program name in each line
 */
public record Syslog(Path socket, int facility, String tag) {

    /** The standard syslog socket on Linux. */
    public static final Path DEFAULT_SOCKET = Path.of("/dev/log");

    public static final int USER = 1;
    public static final int DAEMON = 3;

    private static final int LOCAL0 = 16;
    private static final Pattern LOCAL = Pattern.compile("(?:local)?([0-7])");

    /**
     * Parses a facility as keepalived's {@code -S} does: {@code 0} to {@code 7}, {@code local0} to
     * {@code local7}, {@code user} or {@code daemon}. Returns empty for anything else.
     */
    public static OptionalInt facility(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        Matcher local = LOCAL.matcher(lower);
        if (local.matches()) {
            return OptionalInt.of(LOCAL0 + Integer.parseInt(local.group(1)));
        }
        return switch (lower) {
            case "user" -> OptionalInt.of(USER);
            case "daemon" -> OptionalInt.of(DAEMON);
            default -> OptionalInt.empty();
        };
    }
}
