package io.aplomb.balancer.routing.cache;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.http.HttpHead;
import org.jspecify.annotations.Nullable;

/**
 * A request to a backend that belongs to no client connection. It uses the backend's load
 * balancing, queues, connection pools and retries. Confined to the event loop that created it.
 */
public interface Fetch {
    /** Receiver of the result, which may be called before {@link #start} returns. */
    interface Listener {
        /** Reports a 1xx response in {@link #response}. */
        void interim();

        /** Reports the final head in {@link #response}, and hands over the body. */
        void responded(BodySource body);

        /** Reports that there is no response. */
        void failed();
    }

    /**
     * The destination and time limits of a fetch.
     *
     * @param backend the backend, or null for the one that the client's rules chose
     * @param connectTimeoutMs the wait for a connection, or -1 for {@code timeout connect}
     * @param firstByteTimeoutMs the wait for the head, or -1 for {@code timeout server}
     * @param betweenBytesTimeoutMs the wait for more of the body, or -1 for {@code timeout server}
     */
    record Target(
            @Nullable String backend,
            long connectTimeoutMs,
            long firstByteTimeoutMs,
            long betweenBytesTimeoutMs) {}

    /** Returns the request, which may be edited before {@link #start}. */
    HttpHead request();

    HttpHead response();

    /** Returns the details of the client that caused the fetch, and of the server. */
    SampleContext context();

    /**
     * Sends the request. Calling it again abandons the previous attempt.
     *
     * @param body the request body, which the fetch closes, or null for none
     */
    void start(Target target, @Nullable BodySource body, Listener listener);

    /**
     * Applies the header edits of the response rules that precede {@code cache-store} to {@link
     * #response}. Returns the name of the cache in that rule, or null if no such rule applies.
     */
    @Nullable String runStoreRules();

    /** Ends the fetch without calling the listener. Must be called, whatever the result. */
    void close();
}
