package io.aplomb.cluster.pcs;

import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Intervals and timeouts as pcs compares them, in whole seconds. */
final class Interval {

    private static final Map<String, Integer> SECONDS =
            Map.of("", 1, "s", 1, "sec", 1, "m", 60, "min", 60, "h", 3600, "hr", 3600);

    private static final Pattern FORM = Pattern.compile("\\+?(\\d{1,15})([a-z]*)");

    private Interval() {}

    /**
     * Parses a duration in seconds; empty for forms that pcs does not accept (Pacemaker accepts
     * more).
     */
    static OptionalLong seconds(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches() || !SECONDS.containsKey(form.group(2))) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(
                Long.parseLong(form.group(1)) * SECONDS.getOrDefault(form.group(2), 1));
    }

    /** Returns a comparison key: the seconds, or the text itself if it cannot be parsed. */
    static String key(String text) {
        OptionalLong seconds = seconds(text);
        return seconds.isPresent() ? Long.toString(seconds.getAsLong()) : text;
    }

    /** Returns the default interval of an operation. */
    static String defaultFor(String operation) {
        return operation.equals("monitor") ? "60s" : "0s";
    }
}
