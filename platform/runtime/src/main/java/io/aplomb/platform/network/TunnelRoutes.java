package io.aplomb.platform.network;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.linux.netlink.Route;
import io.aplomb.linux.netlink.RouteKey;
import io.aplomb.linux.netlink.Routes;
import io.aplomb.linux.netlink.Rule;
import io.aplomb.linux.netlink.Rule.Attribute;
import io.aplomb.linux.netlink.Rules;
import io.aplomb.platform.compile.NetworkPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The policy routing that leads TCP and UDP between the machines' own addresses into the tunnel
 * (ip-rule(8)). It does not depend on nftables, whose ruleset other programs flush. Immutable.
 *
 * @param peers the addresses of the other machines
 */
record TunnelRoutes(IpAddress self, List<IpAddress> peers) {
    /**
     * The ports of ssh and the cluster, which protect themselves, and must work while the tunnel
     * does not.
     */
    static final List<Integer> DIRECT_TCP_PORTS =
            List.of(
                    22,
                    NetworkPolicy.DAEMON_PORT,
                    NetworkPolicy.LINK_PORT,
                    NetworkPolicy.STORE_PORT);

    private static final long TABLE = NetworkPolicy.TUNNEL_PORT;

    /** RTPROT_KERNEL. systemd-networkd removes the rules and routes of any other origin. */
    private static final int PROTOCOL = 2;

    // The priorities of the rules. They precede those of cloud-init, Tailscale and wg-quick.
    private static final long EXEMPT_PORTS = 54;
    private static final long OWN_SOURCE = 55;
    private static final long OTHER_SOURCES = 56;
    private static final long LOOKUP = 57;
    private static final long END = 58;

    private static final long TCP = 6;
    private static final long UDP = 17;

    private static final int UNICAST = 1;
    private static final int UNREACHABLE = 7;

    /** Adds the missing rules, and the routes that refuse the traffic while there is no device. */
    void addRules() throws IOException {
        try (Routes routes = Routes.open();
                Rules kernel = Rules.open()) {
            for (IpAddress peer : peers) {
                routes.add(new Route(key(UNREACHABLE, peer, 2), 0, null, 0, List.of()), false);
            }
            for (Rule rule : rules()) {
                kernel.add(rule);
            }
        }
    }

    /** Adds the missing routes into the device. The kernel removes them with the device. */
    void addRoutes(int deviceIndex) throws IOException {
        try (Routes routes = Routes.open()) {
            for (IpAddress peer : peers) {
                routes.add(
                        new Route(
                                key(UNICAST, peer, 1),
                                0,
                                self,
                                0,
                                List.of(new Route.Hop(null, deviceIndex, 1, false))),
                        false);
            }
        }
    }

    /** Removes the routes to all other addresses, and the rules too if there are no peers. */
    void removeOthers() throws IOException {
        try (Routes routes = Routes.open();
                Rules kernel = Rules.open()) {
            for (Rule rule : peers.isEmpty() ? rules().reversed() : List.<Rule>of()) {
                kernel.remove(rule);
            }
            for (RouteKey key : routes.list(PROTOCOL)) {
                if (key.table() == TABLE && !peers.contains(key.destination().address())) {
                    routes.remove(key);
                }
            }
        }
    }

    private static RouteKey key(int kind, IpAddress peer, int metric) {
        return new RouteKey(kind, IpNetwork.of(peer), TABLE, 0, metric, PROTOCOL);
    }

    /** Returns the rules in an order in which each exception precedes the lookup. */
    private List<Rule> rules() {
        IpNetwork any = new IpNetwork(self, 0);
        List<Rule> rules = new ArrayList<>(List.of(rule(END, any, Rule.Action.NOP, Map.of())));

        for (Attribute side : List.of(Attribute.SPORT, Attribute.DPORT)) {
            DIRECT_TCP_PORTS.forEach(port -> rules.add(exempt(TCP, side, port, port)));
            rules.add(exempt(UDP, side, NetworkPolicy.LINK_PORT, NetworkPolicy.TUNNEL_PORT));
        }
        // A peer accepts only this machine's own address from the tunnel, and not the entry's.
        // A socket without a source yet matches 0.0.0.0 in IPv4, and no prefix in IPv6.
        rules.add(jump(OWN_SOURCE, IpNetwork.of(self), LOOKUP));
        rules.add(jump(OWN_SOURCE, IpNetwork.of(any.address()), LOOKUP));
        rules.add(jump(OTHER_SOURCES, new IpNetwork(any.address(), 1), END));
        rules.add(
                jump(
                        OTHER_SOURCES,
                        new IpNetwork(self.v6() ? IpAddress.v6(-1, 0) : IpAddress.v4(-1), 1),
                        END));
        // A lookup without ports must find the direct route: ARP and the reverse path filter of
        // nftables make such lookups. A range cannot include port 65535, so either side may match.
        for (Attribute side : List.of(Attribute.SPORT, Attribute.DPORT)) {
            rules.add(lookup(TCP, side));
            rules.add(lookup(UDP, side));
        }
        return rules;
    }

    private Rule exempt(long protocol, Attribute side, long first, long last) {
        return rule(
                EXEMPT_PORTS,
                new IpNetwork(self, 0),
                Rule.Action.GOTO,
                Map.of(
                        Attribute.IP_PROTO,
                        List.of(protocol),
                        side,
                        List.of(first, last),
                        Attribute.GOTO,
                        List.of(END)));
    }

    private Rule lookup(long protocol, Attribute side) {
        return rule(
                LOOKUP,
                new IpNetwork(self, 0),
                Rule.Action.LOOKUP,
                Map.of(
                        Attribute.IP_PROTO,
                        List.of(protocol),
                        side,
                        List.of(1L, 65_534L),
                        Attribute.TABLE,
                        List.of(TABLE)));
    }

    private Rule jump(long priority, IpNetwork from, long target) {
        return rule(priority, from, Rule.Action.GOTO, Map.of(Attribute.GOTO, List.of(target)));
    }

    private Rule rule(
            long priority,
            IpNetwork from,
            Rule.Action action,
            Map<Attribute, List<Long>> selectors) {
        Map<Attribute, List<Long>> attributes = new HashMap<>(selectors);
        attributes.put(Attribute.PRIORITY, List.of(priority));
        attributes.put(Attribute.PROTOCOL, List.of((long) PROTOCOL));
        return new Rule(from, new IpNetwork(self, 0), false, 0, null, null, action, attributes);
    }
}
