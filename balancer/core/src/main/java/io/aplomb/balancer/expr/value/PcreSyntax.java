package io.aplomb.balancer.expr.value;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Translator from PCRE syntax (pcre2pattern(3)) to java.util.regex, for constructs that Java would
 * reject or interpret differently. Recursion, conditionals and verbs are not translated, so Java
 * rejects them. Use one instance per expression. Not thread-safe.
 */
final class PcreSyntax {
    private static final Pattern COMMENT = Pattern.compile("\\(\\?#[^)]*\\)");
    private static final Pattern CAPTURE = Pattern.compile("\\((?:\\?(?:P?<|')(\\w+)[>']|(?!\\?))");
    private static final Pattern OPTIONS =
            Pattern.compile("\\(\\?([imsxU]*)(?:-([imsxU]*))?([:)])");
    private static final Pattern QUANTIFIER = Pattern.compile("([*+?]|\\{\\d+(?:,\\d*)?})([?+]?)");
    private static final Pattern BY_NAME =
            Pattern.compile("(?:\\(\\?P=|\\\\k[<{']|\\\\g\\{)(?!\\d)(\\w+)[)>}']");
    private static final Pattern BY_NUMBER =
            Pattern.compile("\\\\g(?:\\{-?[1-9]\\d{0,4}}|-?[1-9]\\d{0,4})");
    private static final Pattern DIGITS = Pattern.compile("\\\\([1-9]\\d{0,4})");
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{1,3})");
    private static final Pattern SHORT_HEX =
            Pattern.compile("\\\\x(\\p{XDigit}?+)(?![{\\p{XDigit}])");
    private static final Pattern POSIX_CLASS = Pattern.compile("\\[:(\\^?)(\\w+):]");

    /** A character, or an escape that means the same in both dialects. */
    private static final Pattern PLAIN =
            Pattern.compile("(?s)\\\\(?:Q.*?(?:\\\\E|\\z)|[xpP]\\{[^}]*}|c?.)|.");

    /** A backslash followed by a smaller number is always a back reference, never an octal code. */
    private static final int FIRST_AMBIGUOUS_REFERENCE = 10;

    private final String regex;
    private final Matcher token;
    private final boolean labelsGroups;
    private final StringBuilder out = new StringBuilder();
    private final Deque<Group> open = new ArrayDeque<>();
    private int at;
    private int captures;
    private boolean ungreedy;
    private boolean needsLabels;

    /** State to restore at the end of a group or, in {@code (?|}, at the end of each branch. */
    private final class Group {
        private final boolean wasUngreedy = ungreedy;
        private final int capturesBefore = captures;
        private final boolean resetsBranches;
        private int maxCaptures;

        Group(boolean resetsBranches) {
            this.resetsBranches = resetsBranches;
        }
    }

    private PcreSyntax(String regex, boolean labelsGroups) {
        this.regex = regex;
        this.labelsGroups = labelsGroups;
        this.token = PLAIN.matcher(regex);
    }

    /**
     * Translates an expression for java.util.regex. Use {@link RegexGroups} to read the groups of a
     * match.
     */
    static String translate(String regex) {
        PcreSyntax plain = new PcreSyntax(regex, false);
        String translated = plain.translateAll();
        return plain.needsLabels ? new PcreSyntax(regex, true).translateAll() : translated;
    }

    private String translateAll() {
        while (at < regex.length()) {
            switch (regex.charAt(at)) {
                case '\\' -> escape();
                case '[' -> bracket();
                case '(' -> openGroup();
                case '|' -> nextBranch();
                case ')' -> closeGroup();
                case '*', '+', '?', '{' -> quantifier();
                default -> copy();
            }
        }
        return out.toString();
    }

    private void escape() {
        if (take("\\K")) {
            needsLabels = true;
            out.append("(?<").append(RegexGroups.label(0, at)).append(">)");
        } else if (take("\\N")) {
            out.append("[^\\n]");
        } else if (take(BY_NAME)) {
            referenceByName();
        } else if (take(BY_NUMBER) || (isReference() && take(DIGITS))) {
            int number = Integer.parseInt(token.group().replaceAll("[^-\\d]", ""));
            int absolute = number < 0 ? captures + 1 + number : number;
            if (absolute < 1) {
                throw syntaxError("Reference to a group that does not exist");
            }
            reference("(?:\\" + absolute + ")");
        } else {
            character();
        }
    }

    private boolean isReference() {
        return lookingAt(DIGITS)
                && Integer.parseInt(token.group(1))
                        < Math.max(FIRST_AMBIGUOUS_REFERENCE, captures + 1);
    }

    private void referenceByName() {
        reference("\\k<" + name(token.group(1)) + ">");
    }

    private void reference(String text) {
        if (labelsGroups) {
            throw syntaxError("Back references are not available together with \\K or (?|");
        }
        out.append(text);
    }

    /** Encodes underscores, which Java does not allow in group names. */
    private static String name(String pcreName) {
        return pcreName.replace("_", "U5f");
    }

    private void character() {
        if (take(OCTAL)) {
            out.append("\\x{%x}".formatted(Integer.parseInt(token.group(1), 8)));
        } else if (take(SHORT_HEX)) {
            out.append("\\x{0").append(token.group(1)).append('}');
        } else {
            copy();
        }
    }

    private void quantifier() {
        if (!take(QUANTIFIER)) {
            literal();
        } else if (ungreedy && !token.group(2).equals("+")) {
            out.append(token.group(1)).append(token.group(2).isEmpty() ? "?" : "");
        } else {
            out.append(token.group());
        }
    }

    private void openGroup() {
        if (take(COMMENT)) {
            return;
        }
        if (take(BY_NAME)) {
            referenceByName();
        } else if (take(OPTIONS)) {
            options(token.group(1), Objects.requireNonNullElse(token.group(2), ""), token.group(3));
        } else if (take(CAPTURE)) {
            open.push(new Group(false));
            captures++;
            String name = labelsGroups ? RegexGroups.label(captures, at) : token.group(1);
            out.append(name == null ? "(" : "(?<" + name(name) + ">");
        } else if (take("(?|")) {
            open.push(new Group(true));
            needsLabels = true;
            out.append("(?:");
        } else {
            open.push(new Group(false));
            at += "(?".length();
            out.append("(?");
        }
    }

    /**
     * Handles inline options. In PCRE, {@code U} makes quantifiers lazy; in Java, it means Unicode.
     */
    private void options(String set, String unset, String end) {
        if (end.equals(":")) {
            open.push(new Group(false));
        }
        ungreedy = (ungreedy || set.contains("U")) && !unset.contains("U");
        out.append(token.group().replace("U", ""));
    }

    private void nextBranch() {
        Group group = open.peek();
        if (group != null && group.resetsBranches) {
            group.maxCaptures = Math.max(group.maxCaptures, captures);
            captures = group.capturesBefore;
        }
        copy();
    }

    private void closeGroup() {
        Group group = open.poll();
        if (group != null) {
            captures = Math.max(group.maxCaptures, captures);
            ungreedy = group.wasUngreedy;
        }
        copy();
    }

    private void bracket() {
        if (take("[[:<:]]")) {
            out.append("\\b(?=\\w)");
        } else if (take("[[:>:]]")) {
            out.append("\\b(?<=\\w)");
        } else {
            copy();
            out.append(take("^") ? "^" : "").append(take("]") ? "\\]" : "");
            while (at < regex.length() && regex.charAt(at) != ']') {
                classMember();
            }
        }
    }

    private void classMember() {
        if (take(POSIX_CLASS)) {
            out.append('[').append(token.group(1)).append(posixClass(token.group(2))).append(']');
        } else if (take("\\b")) {
            out.append("\\x08");
        } else if ("[& #".indexOf(regex.charAt(at)) >= 0) {
            // Java nests and intersects classes, and with (?x) allows whitespace and comments in
            // them.
            literal();
        } else {
            character();
        }
    }

    private String posixClass(String name) {
        return switch (name) {
            case "alnum",
                    "alpha",
                    "blank",
                    "cntrl",
                    "digit",
                    "graph",
                    "lower",
                    "print",
                    "punct",
                    "space",
                    "upper" ->
                    "\\p{" + Character.toUpperCase(name.charAt(0)) + name.substring(1) + "}";
            case "ascii" -> "\\p{ASCII}";
            case "xdigit" -> "\\p{XDigit}";
            case "word" -> "\\w";
            default -> throw syntaxError("Unknown POSIX class '" + name + "'");
        };
    }

    private void literal() {
        out.append('\\').append(regex.charAt(at++));
    }

    private void copy() {
        if (take(PLAIN)) {
            out.append(token.group());
        }
    }

    private boolean lookingAt(Pattern form) {
        return token.usePattern(form).region(at, regex.length()).lookingAt();
    }

    private boolean take(Pattern form) {
        boolean matched = lookingAt(form);
        at = matched ? token.end() : at;
        return matched;
    }

    private boolean take(String text) {
        boolean matched = regex.startsWith(text, at);
        at += matched ? text.length() : 0;
        return matched;
    }

    private PatternSyntaxException syntaxError(String reason) {
        return new PatternSyntaxException(reason, regex, at);
    }
}
