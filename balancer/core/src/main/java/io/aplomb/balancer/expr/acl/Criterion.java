package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.pattern.MatchMethod;
import io.aplomb.balancer.expr.pattern.PatternEntry;
import io.aplomb.balancer.expr.pattern.PatternView;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One test of a sample: {@code path_beg -i /static /img}. For any thread.
 *
 * @param patterns of its files and of its own; the sample passes when any of them has it
 * @param id the number of {@code -u}, or -1
 */
public record Criterion(
        SampleExpression expression, MatchMethod method, List<PatternView> patterns, int id) {

    /** Copies the list. */
    public Criterion {
        patterns = List.copyOf(patterns);
    }

    /** Tests the sample, every occurrence of it. */
    public Outcome test(SampleContext context) {
        if (expression.any(context, this::matches)) {
            return Outcome.HOLDS;
        }
        return expression.mayChange(context) ? Outcome.UNDECIDED : Outcome.FAILS;
    }

    /** The pattern that matches this value, or null. */
    public @Nullable String matchingPattern(Value value) {
        SampleType wanted = method.compares();
        Value comparable = wanted == SampleType.ANY ? value : value.castTo(wanted);
        if (comparable == null) {
            return null;
        }
        for (PatternView view : patterns) {
            PatternEntry found = view.find(comparable);
            if (found != null) {
                return found.pattern();
            }
        }
        return null;
    }

    private boolean matches(Value value) {
        return matchingPattern(value) != null;
    }
}
