package io.aplomb.balancer.expr.log;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;

/** One element of a format string. */
sealed interface LogNode {

    /** Verbatim text. */
    record Text(String text) implements LogNode {}

    /** One or more spaces. Adjacent separators print a single space. */
    record Separator() implements LogNode {}

    /** A variable such as {@code %ci}. */
    record Variable(LogVariable variable, LogFlags flags) implements LogNode {}

    /** A sample expression, {@code %[expression]}. */
    record Sample(SampleExpression expression, LogFlags flags) implements LogNode {

        void render(SampleContext context, LogUse use, StringBuilder out) {
            String text = expression.evaluateText(context);
            if (use == LogUse.MESSAGE || use == LogUse.IDENTIFIER) {
                LogText.appendBare(text == null ? "" : text, LogText.Encoding.MESSAGE, flags, out);
            } else if (text != null && !text.isEmpty()) {
                LogText.append(text, LogText.Encoding.RAW, flags, out);
            } else if (flags.quote()) {
                out.append("\"\"");
            } else if (flags.mandatory()) {
                out.append('-');
            }
        }
    }
}
