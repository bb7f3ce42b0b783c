package io.aplomb.cluster.cli.status;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Locale;

/** Formats times, durations and operation statuses as Pacemaker does. */
public final class PacemakerFormats {
    private PacemakerFormats() {}

    /** Formats a time as ctime(3) does, such as {@code Sat Nov 1 08:48:20 2026}. */
    static String time(ZonedDateTime at) {
        return String.format(Locale.ROOT, "%ta %<tb %<2te %<tT %<tY", at);
    }

    /** Formats seconds since the epoch as ctime(3) does, in the local time zone. */
    public static String time(long seconds) {
        return time(Instant.ofEpochSecond(seconds).atZone(ZoneId.systemDefault()));
    }

    /** Formats a duration such as {@code 1d2h3m4.005s}, omitting zero units. */
    static String duration(long ms) {
        if (ms < 1000) {
            return ms == 0 ? "0s" : ms + "ms";
        }
        StringBuilder text = new StringBuilder();
        long rest = ms;
        String[] units = {"d", "h", "m"};
        long[] lengths = {86_400_000, 3_600_000, 60_000};
        for (int i = 0; i < units.length; i++) {
            long count = rest / lengths[i];
            rest %= lengths[i];
            if (count > 0) {
                text.append(count).append(units[i]);
            }
        }
        if (rest > 0) {
            text.append(rest / 1000);
            text.append(rest % 1000 == 0 ? "" : ".%03d".formatted(rest % 1000)).append('s');
        }
        return text.toString();
    }

    /** Returns the name of a Pacemaker operation status code. */
    static String status(int status) {
        return switch (status) {
            case -1 -> "pending";
            case 0 -> "complete";
            case 1 -> "Cancelled";
            case 2 -> "Timed Out";
            case 3 -> "NOT SUPPORTED";
            case 4 -> "Error";
            case 5 -> "Hard error";
            case 6 -> "Fatal error";
            case 7 -> "Not installed";
            case 8 -> "Internal communication failure";
            case 9 -> "Cannot execute now";
            default -> "UNKNOWN!";
        };
    }

    /** Returns the name of an enum constant in lower case. */
    static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
