package io.aplomb.balancer.expr.log;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;
import java.util.List;
import java.util.Set;

/** Compiled log-format string. Immutable and thread-safe. */
@FunctionalInterface
public interface LogFormat {

    /** Appends the text rendered for the context. */
    void render(SampleContext context, StringBuilder out);

    /** Returns the sample expressions in the format. Custom implementations have none. */
    default List<SampleExpression> expressions() {
        return List.of();
    }

    /** Returns the log variables in the format, which need the stream's log data. */
    default Set<LogVariable> variables() {
        return Set.of();
    }

    /**
     * Returns whether the format may print a value that is not yet known when the server responds.
     */
    default boolean awaitsEnd() {
        return true;
    }

    /** Returns the source text, or an empty string if there is none. */
    default String source() {
        return "";
    }

    /** Returns a format that always renders this text. */
    static LogFormat literal(String text) {
        return new CompiledLogFormat(List.of(new LogNode.Text(text)), LogUse.MESSAGE, text);
    }

    /** Returns the text rendered for the context. */
    default String render(SampleContext context) {
        StringBuilder out = new StringBuilder(128);
        render(context, out);
        return out.toString();
    }
}
