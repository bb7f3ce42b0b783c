package io.aplomb.cache.policy;

/**
 * The decisions of one cache configuration. A policy is shared by all event loops. Each {@link
 * Client} and {@link Fetch} is confined to one, and none of their methods may block.
 *
 * <pre>
 *  recv -> hash -+-> lookup -+-> hit ----------------+-> deliver
 *    ^           |           +-> miss --> (fetch) ---+      |
 *    |           +-----------+-> pass --> (fetch) ---+      |
 *    |           +-> pipe                                   |
 *    |           +-> purge ----> synth <-- from any step ---+
 *    +------------- restart, from any step
 *
 *  fetch:  request -> response -> (body)       retry returns to request
 *             '-----> error ----> (synthetic body)
 * </pre>
 */
public interface Policy {
    /** Starts the handling of a client's request or of a subrequest. */
    Client client(ClientRequest request);

    /** Returns the number of restarts after which a request gets a 503. */
    default int maxRestarts() {
        return 4;
    }

    /** Returns the number of retries after which a fetch fails. */
    default int maxRetries() {
        return 4;
    }

    /**
     * Returns the size up to which a request body is read into {@link ClientRequest#body} before
     * the first step. A larger body is streamed, and can be sent only once.
     */
    default int bufferedBodyBytes() {
        return 0;
    }

    /**
     * The steps of one request. Besides the actions listed, each may return {@code RESTART}, {@code
     * FAIL} or a {@link ClientAction.Synth}.
     */
    interface Client {
        /**
         * Decides on a new or restarted request: {@code HASH}, {@code PASS}, {@code PIPE} or {@code
         * PURGE}.
         */
        ClientAction recv();

        /**
         * Sets {@link ClientRequest#key}: {@code LOOKUP}. Runs after each of the four actions
         * above.
         */
        ClientAction hash();

        /** Decides on a usable object: {@code DELIVER}, {@code PASS} or {@code PIPE}. */
        ClientAction hit();

        /** Decides when there is no usable object: {@code FETCH}, {@code PASS} or {@code PIPE}. */
        ClientAction miss();

        /** Decides before a fetch whose response is not stored: {@code FETCH} or {@code PIPE}. */
        ClientAction pass();

        /** Decides before the balancer forwards the request without the cache: {@code PIPE}. */
        ClientAction pipe();

        /** Decides after all variants of the key were removed. */
        ClientAction purge();

        /** Edits the response from an object or a fetch: {@code DELIVER}. */
        ClientAction deliver();

        /**
         * Completes a synthetic response and sets {@link ClientRequest#syntheticBody}: {@code
         * DELIVER}.
         */
        ClientAction synth();

        /** Starts a fetch for this request. The fetch may outlive it, and must not refer to it. */
        Fetch fetch(BackendFetch fetch);

        /** Called once, when the response has been sent or the client has gone. */
        default void end() {}
    }

    /** The steps of one fetch. Besides the actions listed, each may return {@code ABANDON}. */
    interface Fetch {
        /**
         * Edits the request and selects the backend: {@code FETCH} or a {@link
         * FetchAction.Failure}.
         */
        FetchAction request();

        /**
         * Edits the response and sets its lifetime: {@code DELIVER}, {@code RETRY}, a {@link
         * FetchAction.Pass} or a {@link FetchAction.Failure}.
         */
        FetchAction response();

        /** Completes the response that replaces a failure: {@code DELIVER} or {@code RETRY}. */
        FetchAction error();

        /** Called once, after the last step. */
        default void end() {}
    }
}
