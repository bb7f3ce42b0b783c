package io.aplomb.proxy.h1;

import io.aplomb.model.proxy.BackendPart;
import io.aplomb.model.proxy.RetryCondition;
import io.aplomb.proxy.stream.Stream;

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
        if (harmless && lease.mayBeStale()) {
            return DIAL_AGAIN;
        }
        if (harmless && part.hold() != null) {
            return REPLAY;
        }
        return part.retryOn().contains(condition) ? RETRY : NONE;
    }
}
