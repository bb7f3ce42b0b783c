package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import org.jspecify.annotations.Nullable;

/**
 * {@code set-tos} or {@code set-mark}: a value set on all further packets to the client.
 *
 * @param expression computes the value; null to use {@code value}
 */
public record PacketMark(Kind kind, @Nullable SampleExpression expression, long value) {

    /** Packet field to set. */
    public enum Kind {
        /** The traffic class in the IP header (RFC 2474). */
        TRAFFIC_CLASS,
        /** The mark used by local routing and packet filters. Requires CAP_NET_ADMIN. */
        FIREWALL_MARK
    }
}
