package io.aplomb.balancer.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The settings of the locations that use one of nginx's cache zones. Rules choose among them and
 * compute the key, in the variables named here.
 *
 * @param inactiveMs the time for which an expired response is kept
 */
public record NginxCache(List<Location> locations, long inactiveMs)
        implements CacheSection.Program {
    /** The index in {@link #locations}. */
    public static final String LOCATION = "txn.cache_location";

    public static final String KEY = "txn.cache_key";

    /** The host and the target as the client sent them. */
    public static final String URL = "txn.cache_url";

    /** Set if {@code proxy_cache_bypass} applies. */
    public static final String BYPASS = "txn.cache_bypass";

    /** Set by the cache: {@code $upstream_cache_status}. */
    public static final String STATUS = "txn.cache_status";

    /** The key in {@link Location#validMs} for all other statuses. */
    public static final int ANY_STATUS = 0;

    public NginxCache {
        locations = List.copyOf(locations);
    }

    /**
     * The directives of one location.
     *
     * @param validMs {@code proxy_cache_valid}, by status
     * @param useStale the arguments of {@code proxy_cache_use_stale}
     * @param ignoredHeaders the arguments of {@code proxy_ignore_headers}, in lower case
     * @param sliceBytes {@code slice}, or 0
     * @param updatesInBackground {@code proxy_cache_background_update}
     */
    public record Location(
            Map<Integer, Long> validMs,
            Set<String> useStale,
            Set<String> ignoredHeaders,
            boolean revalidates,
            int sliceBytes,
            Lock lock,
            boolean updatesInBackground) {
        public Location {
            validMs = Map.copyOf(validMs);
            useStale = Set.copyOf(useStale);
            ignoredHeaders = Set.copyOf(ignoredHeaders);
        }
    }

    /**
     * {@code proxy_cache_lock}.
     *
     * @param timeoutMs the longest wait for the fetch of another request; 0 if the lock is off
     * @param ageMs the time after which a fetch no longer keeps one more request from fetching
     */
    public record Lock(long timeoutMs, long ageMs) {}
}
