package io.aplomb.cache.policy;

import io.aplomb.api.cache.SoftPurge;
import io.aplomb.cache.ban.Ban;
import java.util.Collection;

/**
 * The operations that remove objects from a store, and its size. Each operation also applies to the
 * fetches in progress, and later on the other balancers of a cluster. Thread-safe.
 */
public interface Invalidator {
    /** Removes all variants of a key, and returns their number. */
    int purge(String key);

    /**
     * Purges a key whose resource has changed, as after an unsafe request (RFC 9111 section 4.4).
     * Any client can cause this, so the other balancers are notified at a limited rate.
     */
    void purgeChanged(String key);

    /** Changes the lifetime of all variants of a key, and returns their number. */
    int softPurge(String key, SoftPurge change);

    /**
     * Removes the objects that have any of the tags, and returns their number.
     *
     * @param soft whether they only become stale, and keep their grace and keep periods
     */
    int purgeTags(Collection<String> tags, boolean soft);

    /** Prevents the objects that exist now and match an expression from being served. */
    void ban(Ban ban);

    /** Counts a ban whose expression is malformed. */
    void countRefusedBan();

    /** Returns the size of the store, in bytes. */
    long sizeBytes();

    /** Returns the part of that size that is in use, in bytes. */
    long usedBytes();
}
