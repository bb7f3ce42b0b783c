package io.aplomb.balancer.routing.cache;

import io.aplomb.api.cache.CacheInvalidation;
import io.aplomb.api.cache.HotObject;
import io.aplomb.api.cache.ObjectCopy;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The caches of one process, as the daemon uses them to keep the balancers of a cluster consistent.
 * Thread-safe. Every method may block, and fails if the process cannot be reached.
 */
public interface CacheReplica {
    /**
     * Invalidations that were requested in this process.
     *
     * @param id identifies the batch in the next call of {@link #take}
     */
    record Batch(long id, List<CacheInvalidation> invalidations) {}

    /**
     * Waits a few seconds for invalidations. A batch is returned again until it is acknowledged.
     *
     * @param acknowledged the last batch that the caller has recorded; 0 for none
     */
    Batch take(long acknowledged) throws IOException;

    /** Applies the invalidations of another balancer. Those for unknown caches are ignored. */
    void apply(List<CacheInvalidation> invalidations) throws IOException;

    /**
     * Returns a number that changes with every invalidation, or empty while one is in progress or
     * has not been acknowledged.
     */
    Optional<Long> version() throws IOException;

    /** Returns the most requested objects, most first. */
    List<HotObject> hottest() throws IOException;

    /**
     * Returns the offered objects that fit, and of which the caches have no or an older version.
     */
    List<HotObject> missing(List<HotObject> offered) throws IOException;

    /** Returns copies of those objects that are still stored. */
    List<ObjectCopy> copy(List<HotObject> wanted) throws IOException;

    /** Stores copies, as long as the {@link #version} is the given one. */
    void add(List<ObjectCopy> copies, long version) throws IOException;
}
