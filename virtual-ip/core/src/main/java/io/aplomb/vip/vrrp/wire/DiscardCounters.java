package io.aplomb.vip.vrrp.wire;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** Counts of discarded adverts by reason. Not thread-safe. */
public final class DiscardCounters {

    private final long[] counts = new long[DiscardReason.values().length];

    public void count(DiscardReason reason) {
        counts[reason.ordinal()]++;
    }

    public long of(DiscardReason reason) {
        return counts[reason.ordinal()];
    }

    /** Returns a copy with an entry for every reason. */
    public Map<DiscardReason, Long> snapshot() {
        Map<DiscardReason, Long> copy = new EnumMap<>(DiscardReason.class);
        for (DiscardReason reason : DiscardReason.values()) {
            copy.put(reason, of(reason));
        }
        return Collections.unmodifiableMap(copy);
    }
}
