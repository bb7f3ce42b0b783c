package io.aplomb.balancer.expr.pattern;

import io.aplomb.base.Check;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** List with one writer at a time and lock-free readers. Each reader works on an immutable snapshot. */
final class GrowingList<E> {

    /** Immutable view of the first {@code size} items. */
    record Shown<E>(@Nullable Object[] items, int size) {
        @SuppressWarnings("unchecked") // only add() fills the array
        E get(int index) {
            return (E) Check.present(items[index], "an item");
        }
    }

    private volatile Shown<E> shown = new Shown<>(new Object[0], 0);

    /** Returns the current snapshot without allocating. */
    Shown<E> shown() {
        return shown;
    }

    void add(E element) {
        Shown<E> now = shown;
        @Nullable Object[] items =
                now.size < now.items.length
                        ? now.items
                        : Arrays.copyOf(now.items, Math.max(4, 2 * now.size));
        items[now.size] = element;
        shown = new Shown<>(items, now.size + 1);
    }

    void removeIf(Predicate<? super E> test) {
        Shown<E> now = shown;
        @Nullable Object[] kept = new Object[now.size];
        int size = 0;
        for (int i = 0; i < now.size; i++) {
            E element = now.get(i);
            if (!test.test(element)) {
                kept[size++] = element;
            }
        }
        shown = new Shown<>(kept, size);
    }
}
