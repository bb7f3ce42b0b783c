package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import org.jspecify.annotations.Nullable;

/** The way in which the cache handled a request, as reported by Cache-Status (RFC 9211). */
public enum CacheStatus {
    /** A fresh response was served. */
    HIT("hit"),
    /** A stale response was served, during a refresh or in place of an error. */
    STALE("hit"),
    /** The request waited for the fetch of another request. */
    COLLAPSED("fwd=miss; collapsed"),
    /** The server confirmed a stored response. */
    REVALIDATED("fwd=stale; fwd-status=304"),
    /** The server replaced a stored response. */
    EXPIRED("fwd=stale"),
    /** No stored response matched. */
    MISS("fwd=miss"),
    /** The request was not eligible for caching. */
    BYPASS("fwd=bypass");

    public static final FieldName FIELD = FieldName.of("Cache-Status");

    private final String parameters;

    CacheStatus(String parameters) {
        this.parameters = parameters;
    }

    /** Returns whether the body came from the cache without a fetch by this request. */
    public boolean isHit() {
        return this == HIT || this == STALE || this == COLLAPSED;
    }

    /**
     * Returns the member that a cache appends to the field (section 2).
     *
     * @param cache the name of the cache, without quotes or backslashes
     * @param stored the lifetime of the response, or null if it is not stored
     */
    public String member(String cache, @Nullable Lifetime stored, long nowMs) {
        String member = "\"" + cache + "\"; " + parameters;
        if (stored == null) {
            return member;
        }
        String ttl = "; ttl=" + Math.floorDiv(stored.remainingMs(nowMs), 1000);
        return member + (this == MISS || this == EXPIRED ? "; stored" : "") + ttl;
    }
}
