package io.aplomb.http;

import java.util.regex.Pattern;

/** The names under which pages are shown to administrators. Clients choose the originals. */
public final class PageNames {
    private static final int MAX_CHARS = 100;

    /** A segment of 20 characters, or one of 8 that has a digit or a capital letter. */
    private static final String TOKEN = "[^/]{20,}|(?=[^/]*[0-9A-Z])[^/]{8,}";

    private static final Pattern TOKENS = Pattern.compile("/(?:" + TOKEN + ")");
    private static final Pattern VARIABLES = Pattern.compile("/(?:" + TOKEN + "|[0-9]+(?![^/]))");
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private PageNames() {}

    /** Returns a method and a target without the query and the segments that could be tokens. */
    public static String withoutTokens(String name) {
        return masked(name, TOKENS);
    }

    /** Like {@link #withoutTokens}, and also without numbers, so that similar pages are equal. */
    public static String pattern(String name) {
        return masked(name, VARIABLES);
    }

    private static String masked(String name, Pattern segments) {
        int query = name.indexOf('?');
        String path =
                segments.matcher(query < 0 ? name : name.substring(0, query)).replaceAll("/*");
        return UNPRINTABLE
                .matcher(path.substring(0, Math.min(path.length(), MAX_CHARS)))
                .replaceAll("?");
    }
}
