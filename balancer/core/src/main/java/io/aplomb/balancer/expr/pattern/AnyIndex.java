package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.Value;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Index for matching methods that test the value alone and ignore any patterns. */
final class AnyIndex<T> implements PatternIndex<T> {

    private final Predicate<Value> test;
    private volatile @Nullable T first;

    AnyIndex(Predicate<Value> test) {
        this.test = test;
    }

    @Override
    public void add(String pattern, T payload) {
        if (first == null) {
            first = payload;
        }
    }

    @Override
    public @Nullable T find(Value value) {
        return test.test(value) ? first : null;
    }

    @Override
    public boolean remove(String pattern) {
        return false;
    }
}
