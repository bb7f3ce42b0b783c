package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.pattern.PatternPositions;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.RandomAccess;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Unmodifiable list of rules or criteria that are tried in order, with an index that skips those
 * which cannot apply. Thread-safe.
 *
 * <p>The <i>guard</i> of an item is a list of criteria, one of which must match for the item to
 * apply. In {@code redirect location /b if { path /a } METH_GET}, it is {@code path /a}.
 * Consecutive items whose guards compare the same sample with literal strings form a <i>run</i>,
 * for which the sample is looked up once. The index only proposes items: the caller still tests
 * their whole conditions, so a pattern that has been deleted since does no harm.
 */
public final class GuardedList<T> extends AbstractList<T> implements RandomAccess {

    /** Fewer items are tried faster than they are looked up. */
    private static final int MIN_RUN = 6;

    private final List<T> items;
    private final Function<T, List<Criterion>> guardOf;

    /** The run of each item. It is built at the first use, when all ACLs are complete. */
    private volatile @Nullable Run @Nullable [] runs;

    private record Run(SampleExpression sample, PatternPositions positions, int end) {
        int first(int from, SampleContext context) {
            if (positions.isOutdated() || sample.mayChange(context)) {
                return from;
            }
            int[] first = {end};
            sample.any(
                    context,
                    occurrence -> {
                        first[0] = positions.first(occurrence, from, first[0]);
                        return first[0] == from;
                    });
            return first[0];
        }
    }

    private GuardedList(List<T> items, Function<T, List<Criterion>> guardOf) {
        this.items = items;
        this.guardOf = guardOf;
    }

    /** Returns a copy of a list of rules. A rule whose condition is null always applies. */
    public static <T> GuardedList<T> of(List<T> rules, Function<T, @Nullable Condition> condition) {
        return new GuardedList<>(List.copyOf(rules), rule -> guard(condition.apply(rule)));
    }

    /** Returns a view of the criteria of an ACL, which may grow until the first {@link #next}. */
    static GuardedList<Criterion> ofCriteria(List<Criterion> criteria) {
        return new GuardedList<>(
                criteria, each -> isGuard(List.of(each)) ? List.of(each) : List.of());
    }

    @Override
    public T get(int index) {
        return items.get(index);
    }

    @Override
    public int size() {
        return items.size();
    }

    /**
     * Returns the index of the next item to try after the given one, or the size of the list. All
     * items in between would fail, and testing them would have no effect.
     */
    public int next(int index, SampleContext context) {
        int from = index + 1;
        if (from == size() || size() < MIN_RUN) {
            return from;
        }
        @Nullable Run[] known = runs;
        Run run = (known == null ? index() : known)[from];
        return run == null ? from : run.first(from, context);
    }

    /** Returns the guard of a condition, which is empty if it has none. */
    private static List<Criterion> guard(@Nullable Condition condition) {
        if (!(condition instanceof Condition.Disjunction(var groups, boolean unless, _))
                || unless
                || groups.size() != 1) {
            return List.of();
        }
        for (Condition.Term term : groups.getFirst()) {
            List<Criterion> criteria = term.acl().criteria();
            if (!term.negated() && isGuard(criteria)) {
                return criteria;
            }
            if (!criteria.stream().allMatch(Criterion::onlyReads)) {
                break;
            }
        }
        return List.of();
    }

    private static boolean isGuard(List<Criterion> criteria) {
        return criteria.stream()
                .allMatch(each ->
                        each.onlyReads()
                                && each.expression().source().equals(sampleOf(criteria))
                                && each.patterns().stream().allMatch(PatternPositions::accepts));
    }

    private static String sampleOf(List<Criterion> guard) {
        return guard.isEmpty() ? "" : guard.getFirst().expression().source();
    }

    private synchronized @Nullable Run[] index() {
        @Nullable Run[] all = runs;
        if (all != null) {
            return all;
        }
        all = new Run[size()];
        List<List<Criterion>> guards = items.stream().map(guardOf).toList();
        int start = 0;
        for (int end = 1; end <= size(); end++) {
            if (end == size() || !sampleOf(guards.get(end)).equals(sampleOf(guards.get(start)))) {
                Arrays.fill(all, start, end, run(guards, start, end));
                start = end;
            }
        }
        runs = all;
        return all;
    }

    /** Returns null if a lookup would not pay, as when most of the items test one host name. */
    private static @Nullable Run run(List<List<Criterion>> guards, int start, int end) {
        if (end - start < MIN_RUN || guards.get(start).isEmpty()) {
            return null;
        }
        // The rules that name the same ACL share one set, however many patterns it has.
        var users = new IdentityHashMap<List<Criterion>, NavigableSet<Integer>>();
        for (int i = start; i < end; i++) {
            users.computeIfAbsent(guards.get(i), _ -> new TreeSet<>()).add(i);
        }
        PatternPositions positions = new PatternPositions();
        users.forEach((guard, indexes) ->
                guard.stream()
                        .flatMap(criterion -> criterion.patterns().stream())
                        .forEach(view -> positions.add(view, indexes)));
        return positions.mostPositions() > (end - start) / 2
                ? null
                : new Run(guards.get(start).getFirst().expression(), positions, end);
    }
}
