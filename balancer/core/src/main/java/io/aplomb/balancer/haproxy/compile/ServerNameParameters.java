package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.ServerName.InitAddress;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.ArrayList;
import java.util.List;

/** Handlers for the DNS resolution parameters of servers (manual 5.2, 5.3). */
final class ServerNameParameters {

    private static final List<String> OPTIONS =
            List.of("allow-dup-ip", "prevent-dup-ip", "ignore-weight");

    private final LoadContext load;

    ServerNameParameters(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ServerDraft> registry) {
        registry.on("resolvers", (line, server) -> server.naming.resolvers = resolvers(line));
        registry.on(
                "resolve-prefer",
                (line, server) ->
                        server.naming.prefersV4 =
                                line.oneOf("family", List.of("ipv4", "ipv6")).equals("ipv4"));
        registry.on("resolve-net", (line, server) -> server.naming.networks = networks(line));
        registry.on("resolve-opts", (line, server) -> options(line, server.naming));
        registry.on(
                "init-addr", (line, server) -> server.naming.initAddresses = initAddresses(line));
    }

    private Resolvers resolvers(Line line) throws InvalidLineException {
        return section(load, line, line.take("the name of a resolvers section"));
    }

    /** Returns the resolvers section with this name. */
    static Resolvers section(LoadContext load, Line line, ConfigToken name)
            throws InvalidLineException {
        Resolvers section = load.shared().resolvers.get(name.text());
        if (section == null && name.is(ResolversReader.DEFAULT_NAME)) {
            return ResolversReader.ofSystem(load, line);
        }
        if (section == null) {
            throw line.unknown(name, "resolvers section", load.shared().resolvers.keySet());
        }
        return section;
    }

    private static List<IpNetwork> networks(Line line) throws InvalidLineException {
        ConfigToken token = line.take("networks such as 10.0.0.0/8");
        List<IpNetwork> networks = new ArrayList<>();
        for (String text : token.text().split(",")) {
            IpNetwork network = IpNetwork.parse(text);
            if (network == null) {
                throw line.error(
                        token,
                        "'%s' is not a network".formatted(text),
                        "expected for example 10.0.0.0/8,192.168.0.0/16");
            }
            networks.add(network);
        }
        return networks;
    }

    private static void options(Line line, ServerDnsDraft naming) throws InvalidLineException {
        ConfigToken token = line.take("options such as allow-dup-ip");
        for (String option : token.text().split(",")) {
            switch (option) {
                case "allow-dup-ip" -> naming.sharesAddresses = true;
                case "prevent-dup-ip" -> naming.sharesAddresses = false;
                case "ignore-weight" -> naming.keepsWeight = true;
                default -> throw line.unknown(token, "option", OPTIONS);
            }
        }
    }

    private static List<InitAddress> initAddresses(Line line) throws InvalidLineException {
        ConfigToken token = line.take("methods such as libc,none");
        List<InitAddress> methods = new ArrayList<>();
        for (String method : token.text().split(",")) {
            switch (method) {
                case "last" -> methods.add(new InitAddress.Last());
                case "libc" -> methods.add(new InitAddress.Libc());
                case "none" -> methods.add(new InitAddress.Deferred());
                default -> {
                    IpAddress address = IpAddress.parse(method);
                    if (address == null) {
                        throw line.error(
                                token,
                                "'%s' is not an 'init-addr' method".formatted(method),
                                "use last, libc, none or an IP address");
                    }
                    methods.add(new InitAddress.Literal(address));
                }
            }
        }
        return methods;
    }
}
