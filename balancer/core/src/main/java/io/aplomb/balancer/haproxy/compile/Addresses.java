package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.value.Octets;
import io.aplomb.balancer.haproxy.value.Address;
import io.aplomb.balancer.haproxy.value.Address.Family;
import io.aplomb.balancer.haproxy.value.Address.Ports;
import io.aplomb.balancer.haproxy.value.Address.Transport;
import io.aplomb.balancer.haproxy.value.AddressParser;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import io.aplomb.base.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Addresses of lines, as far as they can be listened on or connected to. */
final class Addresses {

    /** Sockets one {@code bind} line may open by a port range: all dynamic ports of RFC 6335. */
    private static final int MAX_RANGE_PORTS = 16_384;

    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");

    private static final Pattern WITH_PATH = Pattern.compile("([^/@]+:\\d+)(/.*)");

    private Addresses() {}

    static Address parse(Line line, Word word, Set<AddressParser.Rule> rules) throws Refusal {
        return line.value(expanded(line, word), text -> AddressParser.parse(text, rules));
    }

    /** In an address, variables need no double quotes: manual, section 4.2, "bind" and "server". */
    private static Word expanded(Line line, Word word) {
        Map<String, String> environment = line.environment();
        if (environment == null) {
            return word;
        }
        StringBuilder text = new StringBuilder();
        Matcher variable = VARIABLE.matcher(word.text());
        while (variable.find()) {
            String name = variable.group(variable.group(1) == null ? 2 : 1);
            if (!environment.containsKey(name)) {
                line.advice(
                        word,
                        "the variable '%s' is not set: the address goes without".formatted(name),
                        "set it, or give a default: \"${%s-VALUE}\"".formatted(name));
            }
            String value = Octets.encodeUtf8(environment.getOrDefault(name, ""));
            variable.appendReplacement(text, Matcher.quoteReplacement(value));
        }
        return new Word(
                variable.appendTail(text).toString(), word.quoted(), word.position(), word.width());
    }

    /** An address to connect to, for checks, agents and sources. */
    static EndpointSpec plain(Line line, Word word) throws Refusal {
        Address address = parse(line, word, AddressParser.PLAIN);
        return usable(line, word, address).endpoint();
    }

    /** A host's address as the system knows it now; a name without one stays a name. */
    static EndpointSpec resolved(Load load, EndpointSpec endpoint) {
        if (endpoint instanceof EndpointSpec.Host(String name, int port)) {
            String address = load.paths().address(name);
            return address == null
                    ? endpoint
                    : new EndpointSpec.Inet(IpAddress.parse(address), port);
        }
        return endpoint;
    }

    /** A peer's address. */
    static EndpointSpec peer(Line line, Word word) throws Refusal {
        Address address = parse(line, word, AddressParser.PEER);
        return usable(line, word, address).endpoint();
    }

    /** The address of a {@code log} line. */
    static Address log(Line line, Word word) throws Refusal {
        Address address = parse(line, word, AddressParser.LOG);
        return usable(line, word, address);
    }

    /** The address of a {@code server} line, where the port may be missing or relative. */
    static Address server(Line line, Word word) throws Refusal {
        Address address = parse(line, withoutPath(line, word), AddressParser.SERVER);
        return usable(line, word, address);
    }

    /** HAProxy 2.6 reads the digits of a port, and passes over a path behind them. */
    private static Word withoutPath(Line line, Word word) {
        Matcher parts = WITH_PATH.matcher(word.text());
        if (!parts.matches()) {
            return word;
        }
        line.warning(
                word,
                "'%s' has no effect: a server's address has no path".formatted(parts.group(2)),
                "to change the path of requests, write: http-request set-path");
        return new Word(parts.group(1), word.quoted(), word.position(), word.width());
    }

    /** All addresses of a {@code bind} line: a list, each with a port or a range of them. */
    static List<EndpointSpec> listening(Line line, Word word, @Nullable String unixPrefix)
            throws Refusal {
        return listening(line, word, AddressParser.BIND, unixPrefix);
    }

    static List<EndpointSpec> listening(
            Line line, Word word, Set<AddressParser.Rule> rules, @Nullable String unixPrefix)
            throws Refusal {
        List<EndpointSpec> endpoints = new ArrayList<>();
        List<Address> addresses =
                line.value(expanded(line, word), text -> AddressParser.parseList(text, rules));
        for (Address address : addresses) {
            EndpointSpec endpoint = usable(line, word, address).endpoint();
            if (endpoint instanceof EndpointSpec.Unix(String path) && unixPrefix != null) {
                endpoints.add(new EndpointSpec.Unix(Octets.decodeUtf8(unixPrefix) + path));
            } else if (address.ports() == Ports.RANGE) {
                range(line, word, address, endpoints);
            } else {
                endpoints.add(endpoint);
            }
        }
        return endpoints;
    }

    private static void range(Line line, Word word, Address address, List<EndpointSpec> endpoints)
            throws Refusal {
        int first =
                switch (address.endpoint()) {
                    case EndpointSpec.Inet inet -> inet.port();
                    case EndpointSpec.Host host -> host.port();
                    case EndpointSpec.Unix _,
                            EndpointSpec.AbstractUnix _,
                            EndpointSpec.Descriptor _ ->
                            address.lastPort();
                };
        if (address.lastPort() - first >= MAX_RANGE_PORTS) {
            throw line.error(word, "the range has more than %d ports".formatted(MAX_RANGE_PORTS));
        }
        for (int port = first; port <= address.lastPort(); port++) {
            endpoints.add(withPort(address.endpoint(), port));
        }
    }

    static EndpointSpec withPort(EndpointSpec endpoint, int port) {
        return switch (endpoint) {
            case EndpointSpec.Inet inet -> new EndpointSpec.Inet(inet.address(), port);
            case EndpointSpec.Host host -> new EndpointSpec.Host(host.name(), port);
            case EndpointSpec.Unix unix -> unix;
            case EndpointSpec.AbstractUnix name -> name;
            case EndpointSpec.Descriptor descriptor -> descriptor;
        };
    }

    private static Address usable(Line line, Word word, Address address) throws Refusal {
        if (address.transport() == Transport.QUIC) {
            throw line.error(
                    word, "QUIC is not available", "listen with TCP: write the address alone");
        }
        if (address.family() == Family.SOCKET_PAIR) {
            throw line.error(word, "'sockpair@' is not available", "use fd@N or unix@PATH");
        }
        return address;
    }
}
