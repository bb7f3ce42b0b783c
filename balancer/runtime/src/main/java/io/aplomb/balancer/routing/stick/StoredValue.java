package io.aplomb.balancer.routing.stick;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an entry holds of one data type, with all that another table needs to go on from it. */
public sealed interface StoredValue {

    /** Counters and tags: one, or as many as the array has. */
    record Numbers(List<Long> elements) implements StoredValue {
        public Numbers {
            elements = List.copyOf(elements);
        }
    }

    /** Rates: one, or as many as the array has. */
    record Rates(List<Rate> elements) implements StoredValue {
        public Rates {
            elements = List.copyOf(elements);
        }
    }

    /** The name of a server, null if none is remembered. */
    record Name(@Nullable String text) implements StoredValue {}

    /**
     * A {@link RateWindow} at one moment.
     *
     * @param ageMs how long ago the present period began
     */
    record Rate(long ageMs, long current, long previous) {}
}
