package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.ServerName;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.List;

/** Which of several addresses a server prefers (manual 5.2 "resolve-prefer", "resolve-net"). */
record Liking(boolean v4, List<IpNetwork> networks) {

    /** More than the network and all that {@link Seating} adds. */
    private static final int FAMILY = 8;

    private static final int NETWORK = 4;

    static Liking of(ServerName naming) {
        return new Liking(naming.prefersV4(), naming.networks());
    }

    /** Higher is better; a multiple of four. */
    int score(IpAddress address) {
        int family = address.v6() == v4 ? 0 : FAMILY;
        boolean near = networks.stream().anyMatch(network -> network.contains(address));
        return family + (near ? NETWORK : 0);
    }
}
