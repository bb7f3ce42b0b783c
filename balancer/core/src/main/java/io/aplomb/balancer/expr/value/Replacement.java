package io.aplomb.balancer.expr.value;

/**
 * Expansion of the replacement string of a {@code replace-} action or of {@code regsub}, in which
 * {@code \0} to {@code \9} refer to groups.
 */
public final class Replacement {

    private Replacement() {}

    /**
     * Returns the template with its references expanded. A group that did not match expands to
     * nothing.
     */
    public static String expand(RegexMatch matcher, String template) {
        if (template.indexOf('\\') < 0) {
            return template;
        }
        StringBuilder out = new StringBuilder(template.length());
        for (int i = 0; i < template.length(); i++) {
            char c = template.charAt(i);
            if (c != '\\' || i + 1 == template.length()) {
                out.append(c);
                continue;
            }
            char next = template.charAt(++i);
            int code = next == 'x' ? hexByte(template, i + 1) : -1;
            if (next >= '0' && next <= '9') {
                out.append(matcher.group(next - '0'));
            } else if (code >= 0) {
                out.append((char) code);
                i += 2;
            } else {
                out.append(next);
            }
        }
        return out.toString();
    }

    private static int hexByte(String text, int at) {
        if (at + 1 >= text.length()) {
            return -1;
        }
        int high = Character.digit(text.charAt(at), 16);
        int low = Character.digit(text.charAt(at + 1), 16);
        return high < 0 || low < 0 ? -1 : high << 4 | low;
    }
}
