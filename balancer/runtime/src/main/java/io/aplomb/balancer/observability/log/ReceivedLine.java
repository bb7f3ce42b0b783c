package io.aplomb.balancer.observability.log;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A parsed syslog message in RFC 3164 or RFC 5424 format. For any other input, everything after the
 * optional priority is the message. All strings hold one byte per char.
 *
 * @param whole the original line without its terminator
 * @param priority facility times 8 plus severity, or -1 if absent; not range-checked
 * @param time the sender's timestamp
 * @param structuredData the structured data, including its brackets
 */
record ReceivedLine(
        String whole,
        int priority,
        @Nullable Time time,
        @Nullable String host,
        @Nullable String tag,
        @Nullable String processId,
        @Nullable String messageId,
        @Nullable String structuredData,
        String message) {

    private static final Pattern PRIORITY = Pattern.compile("<([0-9]{1,8})>");

    /** {@code Oct 5 14:10:11 host tag[pid]: message}, RFC 3164 section 4.1. */
    private static final Pattern BSD =
            Pattern.compile(
                    "((?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) [ 0-3][0-9]"
                            + " [0-9]{2}:[0-9]{2}:[0-9]{2}) ([^ ]+) "
                            + "(?:([^ :\\[]+)(?:\\[([^ \\]]*)])?: )?(.*)",
                    Pattern.DOTALL);

    /** The header of RFC 5424 section 6, from its version to before the structured data. */
    private static final Pattern ISO =
            Pattern.compile("1 ([^ ]+) ([^ ]+) ([^ ]+) ([^ ]+) ([^ ]+) (?=[-\\[])");

    private static final Pattern ISO_DATE =
            Pattern.compile("[0-9]{4}-(0[1-9]|1[0-2])-([0-9]{2})T([0-9]{2}:[0-9]{2}:[0-9]{2}).*");

    private static final List<String> MONTHS =
            List.of(
                    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov",
                    "Dec");

    /** A timestamp as the sender wrote it. */
    sealed interface Time {
        /** Formats the time for an RFC 3164 header, without time zone conversion. */
        String bsd();

        /**
         * Formats the time for an RFC 5424 header.
         *
         * @param year used if the timestamp has none
         */
        String iso(int year);

        /** A timestamp such as {@code Oct 5 14:10:11}. */
        record Bsd(String bsd) implements Time {
            @Override
            public String iso(int year) {
                int month = MONTHS.indexOf(bsd.substring(0, 3)) + 1;
                String day = bsd.substring(4, 6).replace(' ', '0');
                // RFC 3339 section 4.3: the offset of a time whose zone is unknown.
                return String.format(
                        Locale.ROOT, "%04d-%02d-%sT%s-00:00", year, month, day, bsd.substring(7));
            }
        }

        /** A timestamp such as {@code 2003-10-11T22:14:15.003Z}. */
        record Iso(String text, String bsd) implements Time {
            @Override
            public String iso(int year) {
                return text;
            }
        }
    }

    /** Returns whether the timestamp is the NILVALUE (RFC 5424 section 6.2.3). */
    boolean hasNilTime() {
        return whole.startsWith("<" + priority + ">1 - ");
    }

    /** Parses a message. Accepts any text. */
    static ReceivedLine of(String whole) {
        Matcher priority = PRIORITY.matcher(whole);
        if (!priority.lookingAt()) {
            return bare(whole, -1, whole);
        }
        int number = Integer.parseInt(priority.group(1));
        String rest = whole.substring(priority.end());
        Matcher iso = ISO.matcher(rest);
        int dataEnd = iso.lookingAt() ? structuredDataEnd(rest, iso.end()) : -1;
        if (dataEnd >= 0) {
            return new ReceivedLine(
                    whole,
                    number,
                    time(iso.group(1)),
                    nilToNull(iso.group(2)),
                    nilToNull(iso.group(3)),
                    nilToNull(iso.group(4)),
                    nilToNull(iso.group(5)),
                    nilToNull(rest.substring(iso.end(), dataEnd)),
                    rest.substring(Math.min(rest.length(), dataEnd + 1)));
        }
        Matcher bsd = BSD.matcher(rest);
        if (bsd.matches()) {
            return new ReceivedLine(
                    whole,
                    number,
                    new Time.Bsd(bsd.group(1)),
                    bsd.group(2),
                    bsd.group(3),
                    bsd.group(4),
                    null,
                    null,
                    bsd.group(5));
        }
        return bare(whole, number, rest);
    }

    /**
     * Returns the end of the structured data at the given offset (RFC 5424 section 6.3), or -1 if
     * it is malformed. Avoids a regular expression, whose stack depth would grow with the text
     * length.
     */
    private static int structuredDataEnd(String text, int start) {
        int at = start;
        if (text.charAt(at) == '-') {
            at++;
        } else {
            boolean inElement = false;
            boolean inValue = false;
            while (at < text.length() && (inElement || text.charAt(at) == '[')) {
                char next = text.charAt(at);
                if (inValue && next == '\\') {
                    at++;
                } else if (next == '"') {
                    inValue = !inValue;
                } else if (!inValue) {
                    inElement = next != ']';
                }
                at++;
            }
            if (inElement) {
                return -1;
            }
        }
        boolean ends = at >= text.length() || text.charAt(at) == ' ';
        return ends ? Math.min(at, text.length()) : -1;
    }

    private static ReceivedLine bare(String whole, int priority, String message) {
        return new ReceivedLine(whole, priority, null, null, null, null, null, null, message);
    }

    private static @Nullable String nilToNull(String field) {
        return field.equals("-") ? null : field;
    }

    private static @Nullable Time time(String text) {
        Matcher date = ISO_DATE.matcher(text);
        if (!date.matches()) {
            return null;
        }
        String month = MONTHS.get(Integer.parseInt(date.group(1)) - 1);
        String day = date.group(2).replaceFirst("^0", " ");
        return new Time.Iso(text, month + " " + day + " " + date.group(3));
    }
}
