package io.aplomb.linux.netlink;

import io.aplomb.base.net.IpAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Kernel routing table entry.
 *
 * @param scope 0 for global, 253 for link, 254 for host
 * @param source preferred source address, or null to let the kernel choose
 * @param mtu in bytes, or 0 for the interface's MTU
 * @param hops the next hops: none for route types that discard packets, several for multipath
 */
public record Route(RouteKey key, int scope, @Nullable IpAddress source, int mtu, List<Hop> hops) {

    public Route {
        hops = List.copyOf(hops);
    }

    /**
     * Next hop of a route.
     *
     * @param gateway null if the destination is directly connected
     * @param linkIndex 0 to let the kernel choose
     * @param weight 1 to 256; used only for multipath
     * @param onLink whether to treat the gateway as directly connected even if no prefix matches
     */
    public record Hop(@Nullable IpAddress gateway, int linkIndex, int weight, boolean onLink) {}
}
