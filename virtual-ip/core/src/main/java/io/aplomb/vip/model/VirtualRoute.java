package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Route that the master installs, with the options of {@code ip route add}.
 *
 * @param destination 0.0.0.0/0 or ::/0 for the default route
 * @param hops the next hops: none for route types that discard packets, several for multipath
 * @param source preferred source address, or null
 * @param table 254 ({@code main}) by default
 * @param scope null to let the kernel choose
 * @param metric 0 for none
 * @param mtu 0 for none
 * @param tos 0 for none
 * @param tracked whether the instance stops being master if the route is lost (false for {@code
 *     no_track})
 */
public record VirtualRoute(
        Kind kind,
        IpNetwork destination,
        List<Hop> hops,
        @Nullable IpAddress source,
        long table,
        @Nullable AddressScope scope,
        long metric,
        int mtu,
        int tos,
        boolean append,
        boolean tracked,
        SourcePosition position) {

    public VirtualRoute {
        hops = List.copyOf(hops);
    }

    /**
     * Next hop of a route.
     *
     * @param gateway null if the destination is directly connected
     * @param interfaceName null to let the kernel choose or, if there is no gateway either, to use
     *     the instance's interface
     * @param weight 1 to 256
     */
    public record Hop(
            @Nullable IpAddress gateway,
            @Nullable String interfaceName,
            int weight,
            boolean onLink) {}

    /** Route type, with the kernel's numeric value. */
    public enum Kind {
        UNICAST(1),
        BLACKHOLE(6),
        UNREACHABLE(7),
        PROHIBIT(8),
        THROW(9);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        /** Returns the value for {@code rtm_type} in rtnetlink. */
        public int number() {
            return number;
        }
    }
}
