package io.aplomb.balancer.expr.log;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;
import java.util.List;
import java.util.Set;

/** A log-format string, compiled. Immutable, for any thread. */
@FunctionalInterface
public interface LogFormat {

    /** Appends the text for this context. */
    void render(SampleContext context, StringBuilder out);

    /** The expressions inside; none in a format that is not made of pieces. */
    default List<SampleExpression> expressions() {
        return List.of();
    }

    /** The variables inside, which need the figures of a log. */
    default Set<LogVariable> variables() {
        return Set.of();
    }

    /** Whether it may tell something that is not known once the server has answered. */
    default boolean awaitsEnd() {
        return true;
    }

    /** The text it was compiled from, empty when there is none. */
    default String source() {
        return "";
    }

    /** A format that is always this text. */
    static LogFormat literal(String text) {
        return new CompiledLogFormat(List.of(new LogNode.Text(text)), LogUse.MESSAGE, text);
    }

    /** The text for this context. */
    default String render(SampleContext context) {
        StringBuilder out = new StringBuilder(128);
        render(context, out);
        return out.toString();
    }
}
