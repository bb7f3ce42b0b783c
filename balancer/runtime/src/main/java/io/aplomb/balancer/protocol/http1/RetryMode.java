package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.http.Dialect;

/**
 * Way to retry a request that was sent and got no response, or a response that triggers a retry.
 */
enum RetryMode {
    /** No retry; the client gets the result. */
    NONE,
    /** The reused idle connection was already dead: open a new one to the same server. */
    DIAL_AGAIN,
    /**
     * The server failed and the request is safe to repeat: send it to another server ({@code option
     * hold}).
     */
    REPLAY,
    /** A retry that {@code retry-on} requests. */
    RETRY;

    /**
     * Selects the retry mode, and logs the failure for nginx.
     *
     * @param lease the lease of the connection on which the request was sent
     * @param responseBytesSeen whether the server had started to respond
     */
    static RetryMode of(
            Stream stream, ServerLease lease, RetryCondition condition, boolean responseBytesSeen) {
        RetryMode mode = select(stream, lease, condition, responseBytesSeen);
        NginxRequest nginx = stream.nginx();
        if (nginx != null && mode != DIAL_AGAIN) {
            nginx.responseFailed(condition);
        }
        return mode;
    }

    private static RetryMode select(
            Stream stream, ServerLease lease, RetryCondition condition, boolean responseBytesSeen) {
        BackendPart part = stream.backendConfig().backend();
        if (stream.ruleState().isRetryDisabled() || part == null) {
            return NONE;
        }
        boolean safeToRepeat =
                condition == RetryCondition.EMPTY_RESPONSE
                        && !responseBytesSeen
                        && stream.requestHead() != null
                        && (stream.requestHead().methodToken().isIdempotent()
                                || lease.isUnprocessed());
        boolean configured = part.retryOn().contains(condition);
        // HAProxy counts a dead idle connection among the retries; nginx does not.
        boolean counted =
                configured
                        && part.hold() == null
                        && stream.requestBuffer().dialect() == Dialect.HAPROXY;
        if (safeToRepeat && lease.mayBeStale() && !counted) {
            return DIAL_AGAIN;
        }
        // A held request has already used up its retries.
        if (part.hold() != null
                && (safeToRepeat || (configured && condition == RetryCondition.EMPTY_RESPONSE))) {
            return REPLAY;
        }
        return configured ? RETRY : NONE;
    }

    /**
     * Starts the retry, or a replay if {@link Dispatch#awaitsPeer}.
     *
     * @param releaseConnection releases the current connection
     * @return false, with nothing changed, if no attempt remains
     */
    boolean start(Dispatch dispatch, Stream stream, Runnable releaseConnection) {
        return switch (dispatch.awaitsPeer() ? REPLAY : this) {
            case NONE -> false;
            case DIAL_AGAIN -> {
                releaseConnection.run();
                stream.forgetResponse();
                dispatch.dialAgain();
                yield true;
            }
            case REPLAY -> dispatch.replay(releaseConnection);
            case RETRY -> dispatch.retryRequest(releaseConnection);
        };
    }
}
