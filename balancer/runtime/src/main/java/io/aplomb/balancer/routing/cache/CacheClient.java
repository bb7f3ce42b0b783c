package io.aplomb.balancer.routing.cache;

import io.aplomb.http.HttpHead;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The client of a request that the cache answers. Exactly one of {@link #respond}, {@link #forward}
 * and {@link #fail} ends the cache's part, and may end the transaction before it returns. Confined
 * to the request's event loop.
 */
public interface CacheClient {
    /** Returns the request, as the rules have left it. */
    HttpHead request();

    /** Returns the head to fill before {@link #respond}. */
    HttpHead response();

    /** Returns an empty head with the limits of the configuration. */
    HttpHead newHead();

    /** Returns the event loop, which other threads may use, even after the request has ended. */
    Executor loop();

    /** Runs a task on the event loop after a delay. Returns the action that cancels it. */
    Runnable schedule(long delayMs, Runnable task);

    /**
     * Returns the request body without its framing, or null if there is none. Call at most once.
     */
    @Nullable BodySource takeRequestBody();

    /**
     * Returns whether a {@link Fetch} honors the configuration for this request. It does not if
     * rules inspect the response body, a server redirects, or the client is bound to a connection.
     */
    boolean canFetch();

    /** Prepares a fetch of a copy of the given request, with a copy of this client's details. */
    Fetch newFetch(HttpHead request);

    /** Records a fetch's server, retries and timers for the client's log line and rules. */
    void servedBy(Fetch fetch);

    /** Replaces {@code timeout http-keep-alive} for this connection. Ignored in a subrequest. */
    default void setKeepAliveTimeout(long timeoutMs) {}

    /** Replaces {@code timeout client} for sending on this connection. Ignored in a subrequest. */
    default void setSendTimeout(long timeoutMs) {}

    /**
     * Marks the further packets to the client, as {@code set-tos} does. Ignored in a subrequest.
     */
    default void setTrafficClass(int value) {}

    /** Sends a 1xx response. */
    void interim(HttpHead head);

    /** Runs the response rules and sends {@link #response} with this body, which it closes. */
    void respond(BodySource body);

    /**
     * Sends the request to a server, as if there were no cache.
     *
     * @param backend the backend to use, or null for the one that the rules chose
     */
    void forward(@Nullable String backend);

    /** Sends the error page for a fetch that failed, or for an internal error if it is null. */
    void fail(@Nullable Fetch failed);
}
