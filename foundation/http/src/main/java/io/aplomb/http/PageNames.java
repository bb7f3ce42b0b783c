package io.aplomb.http;

/** The names under which pages are shown to administrators. Clients choose the originals. */
public final class PageNames {
    private static final int MAX_CHARS = 100;

    /** A segment of this length could be a token. */
    private static final int TOKEN_CHARS = 20;

    /** So could one of this length that has a digit or a capital letter. */
    private static final int MIXED_TOKEN_CHARS = 8;

    private PageNames() {}

    /** Returns a method and a target without the query and the segments that could be tokens. */
    public static String withoutTokens(String name) {
        return masked(name, false);
    }

    /** Like {@link #withoutTokens}, and also without numbers, so that similar pages are equal. */
    public static String pattern(String name) {
        return masked(name, true);
    }

    private static String masked(String name, boolean masksNumbers) {
        int query = name.indexOf('?');
        int end = query < 0 ? name.length() : query;
        char[] masked = new char[MAX_CHARS];
        int length = 0;
        for (int i = 0; i < end && length < MAX_CHARS; ) {
            char next = name.charAt(i++);
            masked[length++] = next < ' ' || next > '~' ? '?' : next;
            int variable = next == '/' ? variableChars(name, i, end, masksNumbers) : 0;
            if (variable > 0 && length < MAX_CHARS) {
                masked[length++] = '*';
                i += variable;
            }
        }
        return new String(masked, 0, length);
    }

    /** Returns the length of the segment at a position, or 0 if it is to be shown. */
    private static int variableChars(String name, int from, int end, boolean masksNumbers) {
        int length = 0;
        int digits = 0;
        boolean isMixed = false;
        for (; from + length < end && name.charAt(from + length) != '/'; length++) {
            char next = name.charAt(from + length);
            digits += next >= '0' && next <= '9' ? 1 : 0;
            isMixed |= digits > 0 || (next >= 'A' && next <= 'Z');
        }
        boolean isToken = length >= (isMixed ? MIXED_TOKEN_CHARS : TOKEN_CHARS);
        return isToken || (masksNumbers && digits == length) ? length : 0;
    }
}
