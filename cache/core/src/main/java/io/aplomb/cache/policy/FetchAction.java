package io.aplomb.cache.policy;

/** The result of a step of {@link Policy.Fetch}. */
public sealed interface FetchAction {
    /** The actions without arguments, named as in VCL. */
    enum Step implements FetchAction {
        FETCH,
        DELIVER,
        RETRY,
        /** Ends the fetch without a response. The client gets a stale object or a synthetic 503. */
        ABANDON,
        /** Like {@code ABANDON}, but the client gets the balancer's error page for the failure. */
        PROXY_ERROR
    }

    /** Delivers the response, and makes requests for it pass for this time (hit-for-pass). */
    record Pass(long durationMs) implements FetchAction {}

    /**
     * Continues with {@link Policy.Fetch#error}; VCL's {@code return (error)}.
     *
     * @param status from 100 to 999
     */
    record Failure(int status, String reason) implements FetchAction {}
}
