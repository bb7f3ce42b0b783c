package io.aplomb.vip.node;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.SocketAddresses;
import java.util.List;

/**
 * Interface, source and destinations for the adverts of one virtual router.
 *
 * @param device the interface name
 * @param linkIndex the interface index
 * @param source this machine's source address
 * @param borrowed whether the source belongs to another local interface, because a virtual MAC
 *     interface has no address until its router is Master
 * @param group the multicast destination if there are no peers, such as 224.0.0.18 or ff02::12
 * @param peers the unicast peers, or empty for multicast
 * @param unicastTtl the TTL or hop limit of unicast adverts
 */
record AdvertPath(
        String device,
        int linkIndex,
        int virtualRouterId,
        IpAddress source,
        boolean borrowed,
        IpAddress group,
        List<IpAddress> peers,
        int unicastTtl) {

    private static final long LINK_LOCAL = 0xfe80_0000_0000_0000L;
    private static final long LINK_LOCAL_MASK = 0xffc0_0000_0000_0000L;

    AdvertPath {
        peers = List.copyOf(peers);
    }

    boolean v6() {
        return source.v6();
    }

    int family() {
        return v6() ? SocketAddresses.AF_INET6 : SocketAddresses.AF_INET;
    }

    /** Returns the interface index for a link-local source, otherwise 0. */
    int scope() {
        return v6() && (source.high() & LINK_LOCAL_MASK) == LINK_LOCAL ? linkIndex : 0;
    }

    /** Returns the multicast group or the unicast peers. */
    List<IpAddress> destinations() {
        return peers.isEmpty() ? List.of(group) : peers;
    }
}
