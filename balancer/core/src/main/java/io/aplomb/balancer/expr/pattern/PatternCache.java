package io.aplomb.balancer.expr.pattern;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Direct-mapped cache of the results of linear pattern searches ({@code tune.pattern.cache-size}).
 *
 * <p>Thread-safe without locking: entries are immutable, and a lost update only costs another
 * search.
 */
final class PatternCache {
    private static final int DEFAULT_ENTRIES = 10_000;

    /** Longer texts are not cached, so that clients cannot control the memory use. */
    private static final int MAX_TEXT_CHARS = 256;

    private record Entry(Object revision, String text, @Nullable PatternEntry found) {}

    private volatile @Nullable Entry[] entries = new Entry[DEFAULT_ENTRIES];

    /** Discards the contents and sets the number of entries. Zero disables the cache. */
    void resize(int count) {
        entries = new Entry[count];
    }

    /**
     * Returns the cached result, or runs the lookup and caches it.
     *
     * @param revision identifies the state of the patterns before the lookup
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
