package io.aplomb.cache.store;

/** The event counters of a store. */
public enum Statistic {
    HITS("Requests answered with a fresh object."),
    GRACE_HITS("Requests answered with a stale object during a refresh."),
    ERROR_HITS("Requests answered with a stale object in place of an error."),
    MISSES("Lookups that found no usable object."),
    HITS_FOR_MISS("Misses that found a mark of an uncacheable response."),
    HITS_FOR_PASS("Lookups that found a mark to bypass the cache."),
    PASSES("Requests that were fetched without a lookup, or after a mark to bypass the cache."),
    PIPES("Requests that were forwarded as if there were no cache."),
    SYNTHETIC("Responses that a policy made itself."),
    RESTARTS("Restarts of requests."),
    WAITS("Requests that waited for the fetch of another."),
    WAIT_TIMEOUTS("Requests that stopped waiting and fetched for themselves."),
    WAITS_REFUSED("Requests refused because too many were waiting for one fetch."),
    FETCHES("Fetches started."),
    BACKGROUND_FETCHES("Fetches started to refresh a stale object."),
    FETCH_FAILURES("Fetches that ended without a complete response."),
    REVALIDATIONS("Stale objects that the server confirmed."),
    STORED("Responses stored."),
    MARKS("Marks of uncacheable responses stored."),
    STORED_PRIVATE("Responses stored although they were private or set a cookie."),
    EVICTED("Objects removed for lack of space."),
    EXPIRED("Objects removed at the end of their lifetime."),
    PURGED("Objects purged."),
    PURGES("Purges of a key that a policy requested."),
    BANS("Bans added."),
    BANS_REFUSED("Bans that were refused because they were malformed."),
    BANNED("Objects removed by bans."),
    INVALIDATIONS_RECEIVED("Purges and bans received from other balancers."),
    INVALIDATIONS_DROPPED(
            "Invalidations by unsafe requests that were too many to send to other balancers."),
    COPIED("Objects copied from other balancers.");

    private final String description;

    Statistic(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
