package io.aplomb.vip.keepalived.syntax;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import java.util.Arrays;

/**
 * Immutable line or part of a line that tracks the source column of each character. Substituted
 * text has the position of the parameter reference.
 */
final class SourceText {

    private final String file;
    private final int line;
    private final String text;

    /** Column of each character and of the end, 1-based. */
    private final int[] columns;

    private SourceText(String file, int line, String text, int[] columns) {
        this.file = file;
        this.line = line;
        this.text = text;
        this.columns = columns;
    }

    static SourceText ofLine(String file, int line, String text) {
        int[] columns = new int[text.length() + 1];
        Arrays.setAll(columns, i -> i + 1);
        return new SourceText(file, line, text, columns);
    }

    String text() {
        return text;
    }

    int length() {
        return text.length();
    }

    char charAt(int index) {
        return text.charAt(index);
    }

    boolean isEmpty() {
        return text.isEmpty();
    }

    /** Returns the text between two indexes, excluding the second. */
    SourceText part(int from, int to) {
        return new SourceText(
                file, line, text.substring(from, to), Arrays.copyOfRange(columns, from, to + 1));
    }

    SourceText from(int from) {
        return part(from, text.length());
    }

    /** Removes leading and trailing whitespace. */
    SourceText strip() {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return part(from, to);
    }

    /** Returns a copy with a range replaced. */
    SourceText replace(int from, int to, String value) {
        int[] changed = new int[columns.length - (to - from) + value.length()];
        System.arraycopy(columns, 0, changed, 0, from);
        Arrays.fill(changed, from, from + value.length(), columns[from]);
        System.arraycopy(columns, to, changed, from + value.length(), columns.length - to);
        return new SourceText(
                file, line, text.substring(0, from) + value + text.substring(to), changed);
    }

    /** Returns a copy with text appended. */
    SourceText followedBy(String more) {
        return replace(text.length(), text.length(), more);
    }

    /** Returns a copy with text prepended. */
    SourceText precededBy(String before) {
        return replace(0, 0, before);
    }

    SourcePosition position(int index) {
        return new SourcePosition(file, line, columns[index]);
    }

    /** Returns the width of a range in source columns, at least 1. */
    int width(int from, int to) {
        return Math.max(1, columns[to] - columns[from]);
    }

    /** Returns the whole text as one token. */
    ConfigToken asWord() {
        return new ConfigToken(text, false, position(0), width(0, text.length()));
    }

    static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n' || c == '\f' || c == 0x0B;
    }

    @Override
    public String toString() {
        return text;
    }
}
