package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.Requirement;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An {@code if} or {@code unless} condition (manual section 7.2). Thread-safe. */
public interface Condition {

    /** Returns whether the rule applies. An undecided result counts as false. */
    default boolean holds(SampleContext context) {
        return test(context) == Outcome.HOLDS;
    }

    /** Evaluates the condition, distinguishing results that more input may still change. */
    Outcome test(SampleContext context);

    /** Returns the ACLs that the condition tests, including anonymous ones. */
    Stream<Acl> acls();

    /** Returns the expressions that the condition evaluates. */
    default Stream<SampleExpression> expressions() {
        return acls().flatMap(acl -> acl.criteria().stream()).map(Criterion::expression);
    }

    /** Returns whether the condition is negated by {@code unless}. */
    boolean unless();

    /** Returns the source text, without {@code if} or {@code unless}. */
    String source();

    /** Returns the kinds of data that the expressions read. */
    default Set<Requirement> requires() {
        Set<Requirement> all = EnumSet.noneOf(Requirement.class);
        expressions().forEach(expression -> all.addAll(expression.requires()));
        return all;
    }

    /** An ACL, optionally negated. */
    record Term(Acl acl, boolean negated) {

        Outcome test(SampleContext context) {
            Outcome outcome = acl.test(context);
            return negated ? outcome.negated() : outcome;
        }
    }

    /**
     * Condition that holds if all terms of at least one group hold.
     *
     * @param unless whether the result is negated
     */
    record Disjunction(List<List<Term>> groups, boolean unless, String source)
            implements Condition {

        public Disjunction {
            groups = groups.stream().map(List::copyOf).toList();
        }

        @Override
        public Outcome test(SampleContext context) {
            Outcome any = Outcome.FAILS;
            for (List<Term> group : groups) {
                Outcome outcome = all(group, context);
                if (outcome == Outcome.HOLDS) {
                    any = outcome;
                    break;
                }
                any = outcome == Outcome.UNDECIDED ? outcome : any;
            }
            return unless ? any.negated() : any;
        }

        @Override
        public Stream<Acl> acls() {
            return groups.stream().flatMap(List::stream).map(Term::acl);
        }

        @Override
        public String toString() {
            return source;
        }

        private static Outcome all(List<Term> group, SampleContext context) {
            Outcome all = Outcome.HOLDS;
            for (Term term : group) {
                Outcome outcome = term.test(context);
                if (outcome == Outcome.FAILS) {
                    return outcome;
                }
                all = outcome == Outcome.UNDECIDED ? outcome : all;
            }
            return all;
        }
    }
}
