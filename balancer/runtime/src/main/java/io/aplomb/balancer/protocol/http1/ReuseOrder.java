package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.BackendPart.HttpReuse;
import io.aplomb.balancer.model.RetryCondition;
import java.util.Set;

/**
 * Selection of idle connections for a request (manual 4.2 "http-reuse"). A connection is proven
 * once it has carried a second request.
 */
enum ReuseOrder {
    NONE,
    PROVEN_ONLY,
    PROVEN_FIRST,
    /**
     * A retryable request takes an unproven connection, proving it for requests that cannot be
     * retried.
     */
    UNPROVEN_FIRST;

    /**
     * Returns the order for a request.
     *
     * @param first whether it is the first request on an HTTP/1 client connection, which the client
     *     would not retry
     */
    static ReuseOrder of(BackendPart backend, boolean first) {
        HttpReuse reuse = backend.httpReuse();
        if (reuse != HttpReuse.NEVER && (!first || survivesDeadConnection(backend.retryOn()))) {
            return UNPROVEN_FIRST;
        }
        return switch (reuse) {
            case NEVER, SAFE -> NONE;
            case AGGRESSIVE -> PROVEN_ONLY;
            case ALWAYS -> PROVEN_FIRST;
        };
    }

    private static boolean survivesDeadConnection(Set<RetryCondition> retried) {
        return retried.contains(RetryCondition.EMPTY_RESPONSE)
                && retried.contains(RetryCondition.RESPONSE_TIMEOUT)
                && retried.contains(RetryCondition.CONN_FAILURE);
    }
}
