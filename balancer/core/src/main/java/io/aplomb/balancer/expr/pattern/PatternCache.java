package io.aplomb.balancer.expr.pattern;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Recent outcomes of look-ups that try one pattern after the other ({@code
 * tune.pattern.cache-size}). Direct-mapped. For any thread without a lock: entries are immutable,
 * and a lost one costs a look-up.
 */
final class PatternCache {
    private static final int DEFAULT_ENTRIES = 10_000;

    /** Longer texts are not kept, so that clients do not decide how much memory it takes. */
    private static final int MAX_TEXT_CHARS = 256;

    private record Entry(Object revision, String text, @Nullable PatternEntry found) {}

    private volatile @Nullable Entry[] entries = new Entry[DEFAULT_ENTRIES];

    /** With 0 nothing is kept. */
    void resize(int count) {
        entries = new Entry[count];
    }

    /**
     * @param revision stands for the patterns as they were before the look-up
     */
    @Nullable PatternEntry find(
            Object revision, String text, Supplier<@Nullable PatternEntry> lookUp) {
        @Nullable Entry[] all = entries;
        if (all.length == 0 || text.length() > MAX_TEXT_CHARS) {
            return lookUp.get();
        }
        int slot = Math.floorMod(text.hashCode() ^ revision.hashCode(), all.length);
        Entry entry = all[slot];
        if (entry == null || entry.revision() != revision || !entry.text().equals(text)) {
            entry = new Entry(revision, text, lookUp.get());
            all[slot] = entry;
        }
        return entry.found();
    }
}
