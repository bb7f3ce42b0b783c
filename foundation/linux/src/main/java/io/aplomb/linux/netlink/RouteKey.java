package io.aplomb.linux.netlink;

import io.aplomb.base.net.IpNetwork;
import java.util.Map;

/**
 * Identity of a route.
 *
 * @param kind {@code rtm_type}: 1 unicast, 6 blackhole, 7 unreachable, 8 prohibit, 9 throw
 * @param destination the zero address with prefix length 0 for the default route
 * @param table 254 is {@code main}
 * @param tos type of service, or 0 for any
 * @param metric 0 means none for IPv4; for IPv6 it means the kernel's default, and any metric when
 *     removing
 * @param protocol the originator ({@code rtm_protocol})
 */
public record RouteKey(
        int kind, IpNetwork destination, long table, int tos, long metric, int protocol) {

    private static final int UNICAST = 1;
    private static final Map<Integer, String> KINDS =
            Map.of(UNICAST, "unicast", 6, "blackhole", 7, "unreachable", 8, "prohibit", 9, "throw");

    /**
     * Returns whether a key reported by the kernel denotes the route that was added with this key.
     */
    public boolean matches(RouteKey reported) {
        boolean sameMetric =
                metric == reported.metric || (metric == 0 && destination.address().v6());
        return sameMetric
                && kind == reported.kind
                && destination.equals(reported.destination)
                && table == reported.table
                && tos == reported.tos
                && protocol == reported.protocol;
    }

    /** Returns the syntax that {@code ip route del} accepts. */
    @Override
    public String toString() {
        return KINDS.getOrDefault(kind, Integer.toString(kind))
                + " "
                + destination.address()
                + "/"
                + destination.prefixBits()
                + (tos == 0 ? "" : " tos 0x" + Integer.toHexString(tos))
                + " table "
                + table
                + (metric == 0 ? "" : " metric " + metric)
                + " proto "
                + protocol;
    }
}
