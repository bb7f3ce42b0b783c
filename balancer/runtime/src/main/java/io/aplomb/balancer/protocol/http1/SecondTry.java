package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.http.Dialect;

/** Way to retry a request that was sent and got no response, or a response that triggers a retry. */
enum SecondTry {
    /** No retry; the client gets the result. */
    NONE,
    /** The reused idle connection was already dead: open a new one to the same server. */
    DIAL_AGAIN,
    /** The server failed and the request is safe to repeat: send it to another server ({@code option hold}). */
    REPLAY,
    /** A retry that {@code retry-on} requests. */
    RETRY;

    /** Selects the retry mode. @param lease the lease of the connection on which the request was sent @param responseBytesSeen whether the server had started to respond */
    static SecondTry of(
            Stream stream, ServerLease lease, RetryCondition condition, boolean responseBytesSeen) {
        BackendPart part = stream.backendConfig().backend();
        if (stream.ruleState().isRetryDisabled() || part == null) {
            return NONE;
        }
        boolean harmless =
                condition == RetryCondition.EMPTY_RESPONSE
                        && !responseBytesSeen
                        && stream.requestHead() != null
                        && (stream.requestHead().methodToken().isIdempotent()
                                || lease.isUnprocessed());
        boolean asked = part.retryOn().contains(condition);
        // HAProxy counts a dead idle connection among the retries; nginx does not.
        boolean counted =
                asked && part.hold() == null && stream.requestBuffer().dialect() == Dialect.HAPROXY;
        if (harmless && lease.mayBeStale() && !counted) {
            return DIAL_AGAIN;
        }
        // A held request has already used up its retries.
        if (part.hold() != null
                && (harmless || (asked && condition == RetryCondition.EMPTY_RESPONSE))) {
            return REPLAY;
        }
        return asked ? RETRY : NONE;
    }

    /** Starts the retry. @param leave releases the current connection @return false, with nothing changed, if no attempt remains */
    boolean begin(Dispatch dispatch, Stream stream, Runnable leave) {
        return switch (this) {
            case NONE -> false;
            case DIAL_AGAIN -> {
                leave.run();
                stream.forgetResponse();
                dispatch.dialAgain();
                yield true;
            }
            case REPLAY -> dispatch.replay(leave);
            case RETRY -> dispatch.retryRequest(leave);
        };
    }
}
