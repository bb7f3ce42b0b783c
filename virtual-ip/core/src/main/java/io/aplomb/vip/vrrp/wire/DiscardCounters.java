package io.aplomb.vip.vrrp.wire;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** Counts of discarded adverts by reason. Not thread-safe. */
public final class DiscardCounters {

    private final long[] counts = new long[Discard.values().length];

    public void count(Discard reason) {
        counts[reason.ordinal()]++;
    }

    public long of(Discard reason) {
        return counts[reason.ordinal()];
    }

    /** Returns a copy with an entry for every reason. */
    public Map<Discard, Long> snapshot() {
        Map<Discard, Long> copy = new EnumMap<>(Discard.class);
        for (Discard reason : Discard.values()) {
            copy.put(reason, of(reason));
        }
        return Collections.unmodifiableMap(copy);
    }
}
