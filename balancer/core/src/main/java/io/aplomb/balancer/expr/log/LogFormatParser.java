package io.aplomb.balancer.expr.log;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.parser.SampleParser;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compiler for log-format strings (manual section 8.2.6). */
public final class LogFormatParser {

    private final SampleParser samples;

    /** Creates a parser that compiles embedded expressions with {@code samples}. */
    public LogFormatParser(SampleParser samples) {
        this.samples = samples;
    }

    /**
     * Compiles a format string.
     *
     * @param text one token, with the configuration's own quoting already resolved
     * @return the format, or null after reporting an error
     */
    public @Nullable LogFormat parse(
            String text, LogUse use, SourcePosition position, Diagnostics out) {
        return new Compilation(text, use, position, out).format();
    }

    private final class Compilation {
        private final String text;
        private final LogUse use;
        private final SourcePosition position;
        private final Diagnostics out;
        private final List<LogNode> nodes = new ArrayList<>();
        private final StringBuilder verbatim = new StringBuilder();
        private LogFlags defaults;
        private int at;

        Compilation(String text, LogUse use, SourcePosition position, Diagnostics out) {
            this.text = text;
            this.use = use;
            this.defaults = LogFlags.NONE.with('M', use == LogUse.LOG);
            this.position = position;
            this.out = out;
        }

        @Nullable LogFormat format() {
            boolean valid = true;
            while (at < text.length()) {
                char c = text.charAt(at);
                if (c == ' ' && (use == LogUse.LOG || use == LogUse.IDENTIFIER)) {
                    separator();
                } else if (c != '%') {
                    verbatim.append(c);
                    at++;
                } else if (text.startsWith("%%", at)) {
                    verbatim.append('%');
                    at += 2;
                } else {
                    valid &= item();
                }
            }
            endText();
            return valid ? new CompiledLogFormat(nodes, use, text) : null;
        }

        private void separator() {
            endText();
            nodes.add(new LogNode.Separator());
            while (at < text.length() && text.charAt(at) == ' ') {
                at++;
            }
        }

        private void endText() {
            if (!verbatim.isEmpty()) {
                nodes.add(new LogNode.Text(verbatim.toString()));
                verbatim.setLength(0);
            }
        }

        /** Parses the variable or expression that starts at a percent sign. */
        private boolean item() {
            endText();
            int start = at++;
            LogFlags flags = defaults;
            if (at < text.length() && text.charAt(at) == '{') {
                flags = flags();
                if (flags == null) {
                    return false;
                }
            }
            boolean bracket = at < text.length() && text.charAt(at) == '[';
            return bracket ? expression(flags) : variable(start, flags);
        }

        private @Nullable LogFlags flags() {
            int end = text.indexOf('}', at);
            if (end < 0) {
                abort(at, 1, "missing closing '}' in log-format");
                return null;
            }
            LogFlags flags = defaults;
            for (String flag : text.substring(at + 1, end).split("[, ]")) {
                if (!flag.matches("([+-]?[QXEM])?")) {
                    abort(
                            at,
                            end - at + 1,
                            "unknown log-format flag '%s': expected Q, X, E or M".formatted(flag));
                    return null;
                }
                // As in HAProxy, a flag without a sign does nothing.
                if (flag.length() > 1) {
                    flags = flags.with(flag.charAt(flag.length() - 1), !flag.startsWith("-"));
                }
            }
            at = end + 1;
            return flags;
        }

        private boolean expression(LogFlags flags) {
            int start = at + 1;
            int end = closingBracket(start);
            if (end < 0) {
                abort(at, 1, "missing closing ']' in log-format");
                return false;
            }
            String source = text.substring(start, end);
            SampleExpression expression = samples.read(source.strip(), shifted(start), out);
            at = end + 1;
            if (expression == null) {
                return false;
            }
            nodes.add(new LogNode.Sample(expression, flags));
            return true;
        }

        /**
         * Returns the index of the bracket that closes an expression, ignoring brackets in its
         * arguments or quotes.
         */
        private int closingBracket(int from) {
            char quote = 0;
            boolean inArguments = false;
            for (int i = from; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c == '\\' && quote != '\'') {
                    i++;
                } else if (quote != 0) {
                    quote = c == quote ? 0 : quote;
                } else if (inArguments && (c == '"' || c == '\'')) {
                    quote = c;
                } else if (c == '(' || c == ')') {
                    inArguments = c == '(';
                } else if (c == ']' && !inArguments) {
                    return i;
                }
            }
            return -1;
        }

        private boolean variable(int start, LogFlags flags) {
            int from = at;
            while (at < text.length() && isNameChar(text.charAt(at))) {
                at++;
            }
            String name = text.substring(from, at);
            LogVariable variable = LogVariable.of(name);
            if (variable == null) {
                unknown(start, name);
                at = Math.max(at, start + 1);
                return false;
            }
            if (variable == LogVariable.OPTIONS) {
                defaults = flags;
            } else {
                nodes.add(new LogNode.Variable(variable, flags));
            }
            return true;
        }

        private void unknown(int start, String name) {
            String message =
                    ("no such format variable '%s'. If you wanted to emit the '%%' character"
                                    + " verbatim, you need to use '%%%%'")
                            .formatted(name);
            List<String> known =
                    Arrays.stream(LogVariable.values()).map(LogVariable::keyword).toList();
            Suggestions.nearest(name, known)
                    .ifPresentOrElse(
                            suggestion ->
                                    out.error(
                                            shifted(start),
                                            name.length() + 1,
                                            message,
                                            "did you mean '%" + suggestion + "'?"),
                            () -> out.error(shifted(start), name.length() + 1, message));
        }

        private void abort(int offset, int width, String message) {
            out.error(shifted(offset), width, message);
            at = text.length();
        }

        private SourcePosition shifted(int offset) {
            return position.column() == 0
                    ? position
                    : new SourcePosition(
                            position.file(), position.line(), position.column() + offset);
        }
    }

    private static boolean isNameChar(char c) {
        return c < 128 && Character.isLetterOrDigit(c);
    }
}
