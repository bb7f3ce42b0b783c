package io.aplomb.cluster.schedule;

import org.jspecify.annotations.Nullable;

/**
 * An ordering between two actions. Each side is either an action, or the key of a resource action
 * that may be created later.
 *
 * @param kind flags of {@link OrderingFlags}
 */
record Ordering(
        @Nullable Resource firstResource,
        @Nullable String firstKey,
        @Nullable Action first,
        @Nullable Resource thenResource,
        @Nullable String thenKey,
        @Nullable Action then,
        int kind) {}
