package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.CompiledFetch;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.value.Value;
import java.util.Collections;
import java.util.List;

/**
 * Named ACL, which matches if any of its criteria does. Thread-safe once its section has been
 * parsed.
 *
 * @param name the case-sensitive name
 * @param criteria a live view: a later {@code acl} line adds to it, which also affects the rules
 *     above that line
 */
public record Acl(String name, List<Criterion> criteria) {

    /** Wraps the criteria so that only the {@link AclTable} can add to them. */
    public Acl {
        criteria = Collections.unmodifiableList(criteria);
    }

    /** Returns this ACL as a boolean fetch, which yields null while the outcome is undecided. */
    public CompiledFetch asFetch() {
        return context -> {
            Outcome outcome = test(context);
            return outcome == Outcome.UNDECIDED ? null : Value.of(outcome == Outcome.HOLDS);
        };
    }

    /** Tests the criteria in order until one matches. */
    public Outcome test(SampleContext context) {
        Outcome all = Outcome.FAILS;
        for (int i = 0; i < criteria.size(); i++) {
            Outcome one = criteria.get(i).test(context);
            if (one == Outcome.HOLDS) {
                return one;
            }
            all = one == Outcome.UNDECIDED ? one : all;
        }
        return all;
    }
}
