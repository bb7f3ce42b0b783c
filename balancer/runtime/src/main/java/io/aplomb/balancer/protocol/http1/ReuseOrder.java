package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.BackendPart.HttpReuse;
import io.aplomb.balancer.model.RetryCondition;
import java.util.Set;

/**
 * Which idle connections a request may get (manual 4.2 "http-reuse"). One is proven when it has
 * carried a second request.
 */
enum ReuseOrder {
    NONE,
    PROVEN_ONLY,
    PROVEN_FIRST,
    /** A request that can be repeated proves a connection for those that cannot. */
    UNPROVEN_FIRST;

    /**
     * @param first whether it is the first request of its client's HTTP/1 connection, which the
     *     client does not repeat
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
