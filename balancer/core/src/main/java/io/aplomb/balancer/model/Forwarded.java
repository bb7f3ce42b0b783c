package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import org.jspecify.annotations.Nullable;

/**
 * {@code option forwarded}: the parameters of the Forwarded header (RFC 7239; HAProxy 2.8 manual,
 * 4.2). A null component is left out.
 *
 * @param by the proxy's end of the client connection
 * @param client the parameter {@code for}
 */
public record Forwarded(
        boolean proto, @Nullable SampleExpression host, @Nullable Node by, @Nullable Node client) {
    /** Node identifier (RFC 7239 section 6), with an optional port. */
    public record Node(SampleExpression name, @Nullable SampleExpression port) {}
}
