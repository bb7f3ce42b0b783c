package io.aplomb.platform.model;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The protection of a site's internal traffic. Immutable.
 *
 * @param firewall whether the internal ports are closed to other hosts
 * @param encrypted whether the traffic between the site's machines passes through WireGuard
 * @param trusted the other hosts that may reach all internal ports, including the other site
 * @param database the other hosts that may reach the database servers
 * @param metrics the other hosts that may read the metrics
 */
public record NetworkAccess(
        boolean firewall,
        boolean encrypted,
        List<IpNetwork> trusted,
        List<IpNetwork> database,
        List<IpNetwork> metrics) {
    /** The networks that the Internet does not route, including those for examples (RFC 6890). */
    private static final List<IpNetwork> PRIVATE =
            Stream.of(
                            "10.0.0.0/8",
                            "100.64.0.0/10",
                            "127.0.0.0/8",
                            "169.254.0.0/16",
                            "172.16.0.0/12",
                            "192.0.2.0/24",
                            "192.168.0.0/16",
                            "198.18.0.0/15",
                            "198.51.100.0/24",
                            "203.0.113.0/24",
                            "::1",
                            "2001:db8::/32",
                            "fc00::/7",
                            "fe80::/10")
                    .map(text -> Objects.requireNonNull(IpNetwork.parse(text)))
                    .toList();

    /** Returns whether an address is routed on the Internet. */
    public static boolean isPublic(IpAddress address) {
        return PRIVATE.stream().noneMatch(network -> network.contains(address));
    }
}
