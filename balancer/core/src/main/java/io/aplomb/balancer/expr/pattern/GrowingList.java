package io.aplomb.balancer.expr.pattern;

import io.aplomb.base.Check;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A list that one thread at a time changes while others read it without a lock. A reader sees it as
 * it was when it began.
 */
final class GrowingList<E> {

    /** What a reader sees: the first {@code size} items, which never change any more. */
    record Shown<E>(@Nullable Object[] items, int size) {
        @SuppressWarnings("unchecked") // only add() fills the array
        E get(int index) {
            return (E) Check.present(items[index], "an item");
        }
    }

    private volatile Shown<E> shown = new Shown<>(new Object[0], 0);

    /** The list as it is now; reading it makes no garbage. */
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
