package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.haproxy.value.Address;
import io.aplomb.balancer.haproxy.value.Address.Family;
import io.aplomb.balancer.haproxy.value.Address.Ports;
import io.aplomb.balancer.haproxy.value.Address.Transport;
import io.aplomb.balancer.haproxy.value.AddressParser;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.base.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parsing of the addresses that lines listen on or connect to, rejecting unsupported kinds. */
final class Addresses {

    /** Maximum size of a {@code bind} port range: the number of dynamic ports in RFC 6335. */
    private static final int MAX_RANGE_PORTS = 16_384;

    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");

    private static final Pattern WITH_PATH = Pattern.compile("([^/@]+:\\d+)(/.*)");

    private Addresses() {}

    static Address parse(Line line, ConfigToken token, Set<AddressParser.Rule> rules)
            throws InvalidLineException {
        return line.value(expanded(line, token), text -> AddressParser.parse(text, rules));
    }

    /**
     * Expands environment variables, which need no double quotes in an address (manual 4.2, "bind"
     * and "server").
     */
    private static ConfigToken expanded(Line line, ConfigToken token) {
        Map<String, String> environment = line.environment();
        if (environment == null) {
            return token;
        }
        StringBuilder text = new StringBuilder();
        Matcher variable = VARIABLE.matcher(token.text());
        while (variable.find()) {
            String name = variable.group(variable.group(1) == null ? 2 : 1);
            if (!environment.containsKey(name)) {
                line.advice(
                        token,
                        "the variable '%s' is not set and expands to nothing".formatted(name),
                        "set it, or give a default: \"${%s-VALUE}\"".formatted(name));
            }
            String value = ByteStrings.encodeUtf8(environment.getOrDefault(name, ""));
            variable.appendReplacement(text, Matcher.quoteReplacement(value));
        }
        return new ConfigToken(
                variable.appendTail(text).toString(),
                token.quoted(),
                token.position(),
                token.width());
    }

    /** Parses the address of a check, agent or source. */
    static EndpointSpec plain(Line line, ConfigToken token) throws InvalidLineException {
        Address address = parse(line, token, AddressParser.PLAIN);
        return usable(line, token, address).endpoint();
    }

    /**
     * Resolves a host name with the system resolver. Returns the endpoint unchanged if that fails.
     */
    static EndpointSpec resolved(LoadContext load, EndpointSpec endpoint) {
        if (endpoint instanceof EndpointSpec.Host(String name, int port)) {
            String address = load.paths().address(name);
            return address == null
                    ? endpoint
                    : new EndpointSpec.Inet(IpAddress.parse(address), port);
        }
        return endpoint;
    }

    /** Parses a peer's address. */
    static EndpointSpec peer(Line line, ConfigToken token) throws InvalidLineException {
        Address address = parse(line, token, AddressParser.PEER);
        return usable(line, token, address).endpoint();
    }

    /** Parses the address of a {@code log} line. */
    static Address log(Line line, ConfigToken token) throws InvalidLineException {
        Address address = parse(line, token, AddressParser.LOG);
        return usable(line, token, address);
    }

    /** Parses the address of a {@code server} line, whose port may be missing or relative. */
    static Address server(Line line, ConfigToken token) throws InvalidLineException {
        Address address = parse(line, withoutPath(line, token), AddressParser.SERVER);
        return usable(line, token, address);
    }

    /**
     * Removes a path after the port, with a warning. HAProxy 2.6 reads the port's digits and
     * ignores the rest.
     */
    private static ConfigToken withoutPath(Line line, ConfigToken token) {
        Matcher parts = WITH_PATH.matcher(token.text());
        if (!parts.matches()) {
            return token;
        }
        line.warning(
                token,
                "'%s' has no effect: a server's address has no path".formatted(parts.group(2)),
                "to change the path of requests, write: http-request set-path");
        return new ConfigToken(parts.group(1), token.quoted(), token.position(), token.width());
    }

    /**
     * Parses the addresses of a {@code bind} line: a list in which each has a port or a port range.
     */
    static List<EndpointSpec> listening(Line line, ConfigToken token, @Nullable String unixPrefix)
            throws InvalidLineException {
        return listening(line, token, AddressParser.BIND, unixPrefix);
    }

    static List<EndpointSpec> listening(
            Line line,
            ConfigToken token,
            Set<AddressParser.Rule> rules,
            @Nullable String unixPrefix)
            throws InvalidLineException {
        List<EndpointSpec> endpoints = new ArrayList<>();
        List<Address> addresses =
                line.value(expanded(line, token), text -> AddressParser.parseList(text, rules));
        for (Address address : addresses) {
            EndpointSpec endpoint = usable(line, token, address).endpoint();
            if (endpoint instanceof EndpointSpec.Unix(String path) && unixPrefix != null) {
                endpoints.add(new EndpointSpec.Unix(ByteStrings.decodeUtf8(unixPrefix) + path));
            } else if (address.ports() == Ports.RANGE) {
                range(line, token, address, endpoints);
            } else {
                endpoints.add(endpoint);
            }
        }
        return endpoints;
    }

    private static void range(
            Line line, ConfigToken token, Address address, List<EndpointSpec> endpoints)
            throws InvalidLineException {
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
            throw line.error(token, "the range has more than %d ports".formatted(MAX_RANGE_PORTS));
        }
        for (int port = first; port <= address.lastPort(); port++) {
            endpoints.add(address.endpoint().withPort(port));
        }
    }

    private static Address usable(Line line, ConfigToken token, Address address)
            throws InvalidLineException {
        if (address.transport() == Transport.QUIC) {
            throw line.error(
                    token, "QUIC is not available", "listen with TCP: write the address alone");
        }
        if (address.family() == Family.SOCKET_PAIR) {
            throw line.error(token, "'sockpair@' is not available", "use fd@N or unix@PATH");
        }
        return address;
    }
}
