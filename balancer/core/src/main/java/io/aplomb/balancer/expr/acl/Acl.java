package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.CompiledFetch;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Named ACL, which matches if any of its criteria does. Thread-safe once its section has been
 * parsed.
 */
public final class Acl {

    private final String name;
    private final List<Criterion> declared;
    private final GuardedList<Criterion> criteria;

    Acl(String name, List<Criterion> first) {
        this.name = name;
        this.declared = new ArrayList<>(first);
        this.criteria = GuardedList.ofCriteria(declared);
    }

    /** Returns the case-sensitive name. */
    public String name() {
        return name;
    }

    /**
     * Returns a live view of the criteria: a later {@code acl} line adds to it, which also affects
     * the rules above that line.
     */
    public List<Criterion> criteria() {
        return criteria;
    }

    void add(Criterion criterion) {
        declared.add(criterion);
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
        for (int i = 0; i < criteria.size(); i = criteria.next(i, context)) {
            Outcome one = criteria.get(i).test(context);
            if (one == Outcome.HOLDS) {
                return one;
            }
            all = one == Outcome.UNDECIDED ? one : all;
        }
        return all;
    }
}
