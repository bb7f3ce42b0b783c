package io.aplomb.api.cache;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A purge or a ban. Daemons store it as JSON, so its components must keep their names.
 *
 * @param cache the name of the cache; empty for {@link #EVERYTHING}
 * @param soft empty if the objects are removed
 */
public record CacheInvalidation(
        String cache, Target target, List<String> values, Optional<SoftPurge> soft) {
    /** Empties all caches. It replaces invalidations that were dropped for lack of space. */
    public static final CacheInvalidation EVERYTHING =
            new CacheInvalidation("", Target.ALL, List.of(), Optional.empty());

    /** An estimate of the memory that the record and each of its values use, besides their text. */
    private static final int OVERHEAD_BYTES = 64;

    /** The meaning of the values. */
    public enum Target {
        KEYS,
        URLS,
        TAGS,
        /** The tokens of one ban expression. */
        BAN,
        /** There are no values. */
        ALL
    }

    public CacheInvalidation {
        Objects.requireNonNull(cache);
        Objects.requireNonNull(target);
        Objects.requireNonNull(soft);
        values = List.copyOf(values);
    }

    /** Returns an estimate of the memory that this invalidation uses. */
    public long sizeBytes() {
        return OVERHEAD_BYTES
                + cache.length()
                + values.stream().mapToLong(value -> OVERHEAD_BYTES + (long) value.length()).sum();
    }
}
