package io.aplomb.cache.engine;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.ClientRequest;

/** Transformations of bodies that a policy asks for, such as gzip and ESI. Thread-safe. */
public interface BodyFilters {
    /** Leaves all bodies unchanged. */
    BodyFilters NONE = new BodyFilters() {};

    /** Returns the body to store and deliver in place of a server's. May edit the response head. */
    default BodySource fetched(BackendFetch fetch, BodySource body) {
        return body;
    }

    /** Returns whether a complete body, as {@link #fetched} returned it, may contain ESI markup. */
    default boolean hasMarkup(BackendFetch fetch, byte[] body) {
        return true;
    }

    /**
     * Returns the body to send to a client, before a range is taken from it. May edit the response
     * head.
     */
    default BodySource delivered(ClientRequest request, BodySource body, Subrequests subrequests) {
        return body;
    }
}
