package io.aplomb.balancer.routing.stick;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The complete stored state of one data type in an entry, from which another table can restore it.
 */
public sealed interface StoredValue {

    /** A counter or tag, or an array of them. */
    record Numbers(List<Long> elements) implements StoredValue {
        public Numbers {
            elements = List.copyOf(elements);
        }
    }

    /** A rate, or an array of rates. */
    record Rates(List<Rate> elements) implements StoredValue {
        public Rates {
            elements = List.copyOf(elements);
        }
    }

    /** A server name, or null if none is stored. */
    record Name(@Nullable String text) implements StoredValue {}

    /**
     * Snapshot of a {@link RateWindow}.
     *
     * @param ageMs time since the current period started
     */
    record Rate(long ageMs, long current, long previous) {}
}
