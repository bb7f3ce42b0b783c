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
 * One test of a sample, such as {@code path_beg -i /static /img}. Thread-safe.
 *
 * @param patterns the patterns from files and from the line itself; the sample passes if any
 *     matches
 * @param id the number given with {@code -u}, or -1
 */
public record Criterion(
        SampleExpression expression, MatchMethod method, List<PatternView> patterns, int id) {

    public Criterion {
        patterns = List.copyOf(patterns);
    }

    /** Tests every occurrence of the sample. */
    public Outcome test(SampleContext context) {
        if (expression.any(context, this::matches)) {
            return Outcome.HOLDS;
        }
        return expression.mayChange(context) ? Outcome.UNDECIDED : Outcome.FAILS;
    }

    /** Returns the pattern that matches the value, or null. */
    public @Nullable String matchingPattern(Value value) {
        SampleType wanted = method.comparedType();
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

    /** Returns whether a test has no effect. A regular expression can fail the request. */
    boolean onlyReads() {
        return method != MatchMethod.REG && expression.onlyReads();
    }

    private boolean matches(Value value) {
        return matchingPattern(value) != null;
    }
}
