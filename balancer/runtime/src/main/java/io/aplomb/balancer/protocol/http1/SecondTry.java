package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.http.Dialect;

/** What may be done for a request that was sent and got no response, or an unwanted one. */
enum SecondTry {
    /** The client is told. */
    NONE,
    /** An idle connection was dead already: the same server is dialled afresh. */
    DIAL_AGAIN,
    /** The server died, and asking twice does no harm: another is asked ({@code option hold}). */
    REPLAY,
    /** {@code retry-on} names it. */
    RETRY;

    /**
     * @param lease of the connection that the request was sent on
     * @param responseBytesSeen whether the server had begun to answer
     */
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
        // The retries of a request that was held are spent already.
        if (part.hold() != null
                && (harmless || (asked && condition == RetryCondition.EMPTY_RESPONSE))) {
            return REPLAY;
        }
        return asked ? RETRY : NONE;
    }

    /**
     * @param leave lets go of the connection
     * @return false, with nothing changed, where no try is left
     */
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
