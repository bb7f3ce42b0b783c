package io.aplomb.balancer.expr.fetch;

import io.aplomb.balancer.expr.ArgumentException;
import io.aplomb.balancer.expr.ArgumentType;
import io.aplomb.balancer.expr.Arguments;
import io.aplomb.balancer.expr.CompiledFetch;
import io.aplomb.balancer.expr.Parameter;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fetch {@code acl([!]NAME[,...])}, which is true if all terms are (HAProxy 2.9 manual, 7.3.2).
 */
record AclFetch(List<Term> terms) implements CompiledFetch {
    /** HAProxy's limit on the arguments of a fetch. */
    private static final int MAX_TERMS = 12;

    /** Reference to an ACL, whose fetch yields null while it is undecided. */
    record Term(CompiledFetch acl, boolean negated) {}

    static void register(FetchTable table) {
        Parameter[] names = new Parameter[MAX_TERMS];
        Arrays.fill(names, Parameter.optional("name", ArgumentType.TEXT));
        names[0] = Parameter.required("name", ArgumentType.TEXT);
        table.fetch("acl").takes(names).returns(SampleType.BOOL).compiledBy(AclFetch::compile);
    }

    private static AclFetch compile(Arguments arguments) throws ArgumentException {
        List<Term> terms = new ArrayList<>();
        for (int i = 0; arguments.has(i); i++) {
            boolean negated = arguments.text(i).startsWith("!");
            String name = arguments.text(i).substring(negated ? 1 : 0);
            CompiledFetch acl = arguments.acl(name);
            if (acl == null) {
                throw new ArgumentException(i, "no such ACL : '%s'".formatted(name));
            }
            terms.add(new Term(acl, negated));
        }
        return new AclFetch(List.copyOf(terms));
    }

    /** Returns null while the result depends on input that has not arrived. */
    @Override
    public @Nullable Value fetch(SampleContext context) {
        boolean undecided = false;
        for (Term term : terms) {
            Value result = term.acl().fetch(context);
            if (Value.of(term.negated()).equals(result)) {
                return Value.of(false);
            }
            undecided |= result == null;
        }
        return undecided ? null : Value.of(true);
    }

    @Override
    public boolean mayChange(SampleContext context) {
        return fetch(context) == null;
    }
}
