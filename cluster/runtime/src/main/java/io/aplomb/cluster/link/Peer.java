package io.aplomb.cluster.link;

import io.aplomb.base.Check;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;

/**
 * Immutable identity and link addresses of a node.
 *
 * @param name the unique node name
 * @param id the ID in its certificate
 * @param addresses one resolved address per network, with the networks in the same order for all
 *     nodes
 */
public record Peer(String name, UUID id, List<InetSocketAddress> addresses) {

    /** Maximum number of networks, the same as in Corosync. */
    public static final int MAX_LINKS = 8;

    /** Validates and copies the addresses. */
    public Peer {
        addresses = List.copyOf(addresses);
        Check.argument(
                !addresses.isEmpty() && addresses.size() <= MAX_LINKS,
                name + ": a node must have 1 to 8 addresses");
        Check.argument(
                new HashSet<>(addresses).size() == addresses.size()
                        || addresses.stream().allMatch(address -> address.getPort() == 0),
                name + ": the same address is used for two networks");
        Check.argument(
                addresses.stream().noneMatch(InetSocketAddress::isUnresolved),
                name + ": an address is not resolved");
    }
}
