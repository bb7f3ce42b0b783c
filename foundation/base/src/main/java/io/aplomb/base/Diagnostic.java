package io.aplomb.base;

import org.jspecify.annotations.Nullable;

/**
 * Immutable error, warning or notice about a configuration file, with its position and an optional
 * suggested fix.
 *
 * @param position the first character that the diagnostic refers to
 * @param width the number of characters it refers to, or 0 for the whole line
 * @param sourceLine the original text of the line, or null if unavailable
 * @param suggestion a complete sentence such as {@code did you mean 'bind'?}, or null
 */
public record Diagnostic(
        Severity severity,
        SourcePosition position,
        String message,
        int width,
        @Nullable String sourceLine,
        @Nullable String suggestion) {

    /** Maximum length of an excerpt. A longer line is truncated around the column. */
    private static final int MAX_EXCERPT_CHARS = 160;

    /** The part of a line that is searched for an invisible character. */
    private static final int MAX_SEARCHED_CHARS = 4096;

    public Diagnostic {
        Check.argument(width >= 0, "width is negative");
    }

    public Diagnostic(
            Severity severity,
            SourcePosition position,
            String message,
            @Nullable String suggestion) {
        this(severity, position, message, 0, null, suggestion);
    }

    public static Diagnostic error(SourcePosition position, String message) {
        return new Diagnostic(Severity.ERROR, position, message, null);
    }

    public static Diagnostic warning(SourcePosition position, String message) {
        return new Diagnostic(Severity.WARNING, position, message, null);
    }

    public static Diagnostic notice(SourcePosition position, String message) {
        return new Diagnostic(Severity.NOTICE, position, message, null);
    }

    /** Returns a copy with a suggestion, which is printed verbatim below the excerpt. */
    public Diagnostic withSuggestion(String advice) {
        return new Diagnostic(severity, position, message, width, sourceLine, advice);
    }

    /** Returns a copy with the source line and the number of characters to underline. */
    public Diagnostic withExcerpt(String line, int widthChars) {
        return new Diagnostic(severity, position, message, widthChars, line, suggestion);
    }

    /**
     * Formats the diagnostic as lines separated by LF, without a trailing newline:
     *
     * <pre>
     * haproxy.cfg:12:5: error: unknown keyword 'bnid' in 'frontend' section
     *     bnid :80
     *     ^~~~
     *   did you mean 'bind'?
     * </pre>
     */
    public String render() {
        StringBuilder out = new StringBuilder();
        out.append(position).append(": ").append(severity.label()).append(": ").append(message);
        if (sourceLine != null && position.column() > 0) {
            appendExcerpt(out, sourceLine);
        }
        if (sourceLine != null && severity == Severity.ERROR) {
            // A line can have megabytes, and a thousand errors.
            String start =
                    sourceLine.substring(0, Math.min(sourceLine.length(), MAX_SEARCHED_CHARS));
            InvisibleCharacters.firstIn(start)
                    .ifPresent(found -> out.append("\n  this line has ").append(found));
        }
        if (suggestion != null) {
            out.append("\n  ").append(suggestion);
        }
        return out.toString();
    }

    private void appendExcerpt(StringBuilder out, String line) {
        int column = Math.min(position.column() - 1, line.length());
        int from = column > MAX_EXCERPT_CHARS / 2 ? column - MAX_EXCERPT_CHARS / 4 : 0;
        int to = Math.min(line.length(), from + MAX_EXCERPT_CHARS);
        out.append("\n  ").append(printable(line.substring(from, to))).append("\n  ");
        for (int i = from; i < column; i++) {
            out.append(line.charAt(i) == '\t' ? '\t' : ' ');
        }
        out.append('^');
        int tail = Math.min(width, to - column) - 1;
        out.repeat('~', Math.max(0, tail));
    }

    /**
     * Replaces control characters, which would misalign the caret or move the terminal's cursor.
     */
    private static String printable(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            out.append(c != '\t' && Character.isISOControl(c) ? '?' : c);
        }
        return out.toString();
    }
}
