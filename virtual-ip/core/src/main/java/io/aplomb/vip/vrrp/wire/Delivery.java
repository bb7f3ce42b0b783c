package io.aplomb.vip.vrrp.wire;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.util.List;

/** Delivery method for the adverts of a virtual router. */
public sealed interface Delivery {

    /**
     * Multicast, as the RFCs specify.
     *
     * @param group {@link Vrrp#group} unless overridden by keepalived's {@code mcast_dst_ip}
     */
    record Multicast(IpAddress group) implements Delivery {}

    /**
     * Unicast to each peer: keepalived's {@code unicast_peer}.
     *
     * @param peers at least one
     * @param checkSource whether to reject adverts from other sources (keepalived's {@code
     *     check_unicast_src})
     */
    record Unicast(List<Peer> peers, boolean checkSource) implements Delivery {
        public Unicast {
            Check.argument(!peers.isEmpty(), "unicast needs a peer");
            peers = List.copyOf(peers);
        }
    }

    /**
     * Unicast peer, with the accepted range of hop limits for its adverts; 0 to 255 accepts all.
     *
     * @param maxHopLimit not less than the minimum
     */
    record Peer(IpAddress address, int minHopLimit, int maxHopLimit) {
        public Peer {
            Check.argument(
                    minHopLimit >= 0 && minHopLimit <= maxHopLimit && maxHopLimit <= Vrrp.HOP_LIMIT,
                    "hop limits must satisfy 0 <= minimum <= maximum <= 255");
        }

        /** Returns a peer that accepts any hop limit. */
        public static Peer of(IpAddress address) {
            return new Peer(address, 0, Vrrp.HOP_LIMIT);
        }
    }
}
