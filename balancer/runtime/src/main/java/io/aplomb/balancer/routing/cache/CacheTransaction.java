package io.aplomb.balancer.routing.cache;

import io.aplomb.http.HttpHead;
import org.jspecify.annotations.Nullable;

/** The cache's state for one request, from {@code cache-use} on. Confined to its event loop. */
public interface CacheTransaction {
    /** Result of {@code cache-use}. */
    enum Lookup {
        BYPASSED,
        MISS,
        /** The cache responds as soon as the rules of the current section have run. */
        HIT
    }

    Lookup lookup();

    /** Returns the name of the cache if the response comes from a stored object, or null. */
    @Nullable String answeringCache();

    /** Returns whether the cache responds to a request that is about to be sent to a server. */
    boolean takesOver();

    /** Produces the response, by calling the client now or later. Called at most once. */
    void respond(CacheClient client);

    /** Runs {@code cache-store} on the response that is being sent to the client. */
    void store(String name, HttpHead response);

    /** Ends the transaction, after which it does not call its client. May be called again. */
    void close();
}
