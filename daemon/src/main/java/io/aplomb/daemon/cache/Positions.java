package io.aplomb.daemon.cache;

import java.util.HashMap;
import java.util.Map;

/**
 * The progress of a reader in an {@link InvalidationLog}.
 *
 * @param byOrigin the number of the last entry that it has of each machine
 */
record Positions(Map<String, Long> byOrigin) {
    static final Positions NONE = new Positions(Map.of());

    Positions {
        byOrigin = Map.copyOf(byOrigin);
    }

    /** Returns 0 if the reader has no entry of the machine. */
    long of(String origin) {
        return byOrigin.getOrDefault(origin, 0L);
    }

    Positions with(String origin, long number) {
        Map<String, Long> changed = new HashMap<>(byOrigin);
        changed.put(origin, number);
        return new Positions(changed);
    }

    /** Returns whether this reader has everything that another has. */
    boolean includes(Positions other) {
        return other.byOrigin.keySet().stream().allMatch(origin -> of(origin) >= other.of(origin));
    }
}
