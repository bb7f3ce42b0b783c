package io.aplomb.vip.vrrp.router;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** Counter values of one virtual router. Not thread-safe. */
final class Counters {

    private final long[] counts = new long[RouterCounter.values().length];

    void count(RouterCounter counter) {
        counts[counter.ordinal()]++;
    }

    Map<RouterCounter, Long> snapshot() {
        Map<RouterCounter, Long> copy = new EnumMap<>(RouterCounter.class);
        for (RouterCounter counter : RouterCounter.values()) {
            copy.put(counter, counts[counter.ordinal()]);
        }
        return Collections.unmodifiableMap(copy);
    }
}
