package io.aplomb.balancer.expr.pattern;

import io.aplomb.base.Check;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * List with one writer at a time and lock-free readers. Each reader works on an immutable snapshot.
 */
final class GrowingList<E> {

    /** Immutable view of the first {@code size} items. */
    record Snapshot<E>(@Nullable Object[] items, int size) {
        @SuppressWarnings("unchecked") // only add() fills the array
        E get(int index) {
            return (E) Check.present(items[index], "an item");
        }
    }

    private volatile Snapshot<E> snapshot = new Snapshot<>(new Object[0], 0);

    /** Returns the current snapshot without allocating. */
    Snapshot<E> snapshot() {
        return snapshot;
    }

    void add(E element) {
        Snapshot<E> current = snapshot;
        @Nullable Object[] items =
                current.size < current.items.length
                        ? current.items
                        : Arrays.copyOf(current.items, Math.max(4, 2 * current.size));
        items[current.size] = element;
        snapshot = new Snapshot<>(items, current.size + 1);
    }

    void removeIf(Predicate<? super E> test) {
        Snapshot<E> current = snapshot;
        @Nullable Object[] kept = new Object[current.size];
        int size = 0;
        for (int i = 0; i < current.size; i++) {
            E element = current.get(i);
            if (!test.test(element)) {
                kept[size++] = element;
            }
        }
        snapshot = new Snapshot<>(kept, size);
    }
}
