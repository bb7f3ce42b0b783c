package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.ServerName;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.List;

/**
 * A server's preference among several addresses (manual 5.2, "resolve-prefer" and "resolve-net").
 */
record AddressPreference(boolean v4, List<IpNetwork> networks) {

    /** Outweighs the network score plus everything that {@link AddressAssignment} adds. */
    private static final int FAMILY = 8;

    private static final int NETWORK = 4;

    static AddressPreference of(ServerName naming) {
        return new AddressPreference(naming.prefersV4(), naming.networks());
    }

    /** Returns a multiple of four; higher is better. */
    int score(IpAddress address) {
        int family = address.v6() == v4 ? 0 : FAMILY;
        boolean inPreferredNetwork =
                networks.stream().anyMatch(network -> network.contains(address));
        return family + (inPreferredNetwork ? NETWORK : 0);
    }
}
