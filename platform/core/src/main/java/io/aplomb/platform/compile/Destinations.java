package io.aplomb.platform.compile;

import io.aplomb.base.net.IpNetwork;
import io.aplomb.base.net.OutgoingRule;
import io.aplomb.platform.model.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The destinations of an application that works on a copy of real data. Immutable. */
public record Destinations(Platform platform) {
    /** The parameter of the agents that takes the {@link #rules}. */
    public static final String PARAMETER = "outgoing";

    /** A mail server on one of the machines would deliver what it gets. */
    private static final List<Integer> MAIL_PORTS = List.of(25, 465, 587);

    private static final int DNS_PORT = 53;

    /** Returns the addresses by which a site's machines reach themselves and each other. */
    List<String> own() {
        Stream<Object> entry =
                platform.entry().external()
                        ? Stream.empty()
                        : Stream.concat(
                                Stream.of(platform.entry().address()),
                                platform.entry().ipv6Address().stream());
        return Stream.of(
                        Stream.<Object>of("127.0.0.0/8", "::1"),
                        platform.machines().values().stream(),
                        entry)
                .flatMap(addresses -> addresses.map(Object::toString))
                .toList();
    }

    /**
     * Returns the rules that allow some networks and this site.
     *
     * @param refusedPorts further ports of this site that the application must not use
     */
    String rules(List<IpNetwork> allowed, List<Integer> refusedPorts) {
        List<OutgoingRule> rules = new ArrayList<>();
        refusedPorts.forEach(port -> rules.add(new OutgoingRule.Port(port, false)));
        allowed.forEach(network -> rules.add(new OutgoingRule.Network(network)));
        MAIL_PORTS.forEach(port -> rules.add(new OutgoingRule.Port(port, false)));
        if (!allowed.isEmpty()) {
            rules.add(new OutgoingRule.Port(DNS_PORT, true));
        }
        return Stream.concat(rules.stream().map(Object::toString), own().stream())
                .collect(Collectors.joining(" "));
    }
}
