package io.aplomb.platform.history;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** The growth of counters between two readings. Not thread-safe. */
final class Growth {
    private Map<String, Long> before = Map.of();
    private Map<String, Long> now = new HashMap<>();

    /** Returns the growth of a counter; empty if it is new, or has been reset. */
    OptionalLong of(String name, long value) {
        now.put(name, value);
        Long known = before.get(name);
        return known == null || known > value
                ? OptionalLong.empty()
                : OptionalLong.of(value - known);
    }

    /** Ends a reading, and forgets the counters that it did not have. */
    void next() {
        before = now;
        now = new HashMap<>();
    }
}
