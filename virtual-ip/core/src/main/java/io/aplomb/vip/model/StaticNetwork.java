package io.aplomb.vip.model;

import java.util.List;

/**
 * Addresses, routes and rules that exist while the program runs, whatever the states of its
 * instances: {@code static_ipaddress}, {@code static_routes} and {@code static_rules}.
 */
public record StaticNetwork(
        List<VirtualAddress> addresses, List<VirtualRoute> routes, List<VirtualRule> rules) {
    public StaticNetwork {
        addresses = List.copyOf(addresses);
        routes = List.copyOf(routes);
        rules = List.copyOf(rules);
    }

    /** Returns whether there is nothing to configure. */
    public boolean isEmpty() {
        return addresses.isEmpty() && routes.isEmpty() && rules.isEmpty();
    }
}
