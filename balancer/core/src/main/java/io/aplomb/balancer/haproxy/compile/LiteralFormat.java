package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.log.LogVariable;
import java.util.List;
import java.util.Set;

/** Log format that renders constant text. */
record LiteralFormat(String source) implements LogFormat {

    @Override
    public void render(SampleContext context, StringBuilder out) {
        out.append(source);
    }

    @Override
    public List<SampleExpression> expressions() {
        return List.of();
    }

    @Override
    public Set<LogVariable> variables() {
        return Set.of();
    }
}
