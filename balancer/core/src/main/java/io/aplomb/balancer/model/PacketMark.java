package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import org.jspecify.annotations.Nullable;

/**
 * {@code set-tos} and {@code set-mark}: what the packets to the client carry from now on.
 *
 * @param expression what gives the number; null when it is {@code value}
 */
public record PacketMark(Kind kind, @Nullable SampleExpression expression, long value) {

    /** Which number. */
    public enum Kind {
        /** The traffic class in the IP header: RFC 2474. */
        TRAFFIC_CLASS,
        /** The mark that the machine's own routing and filters see; needs CAP_NET_ADMIN. */
        FIREWALL_MARK
    }
}
