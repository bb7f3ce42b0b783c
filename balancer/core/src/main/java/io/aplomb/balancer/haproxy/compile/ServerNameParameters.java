package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.ServerName.First;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.ArrayList;
import java.util.List;

/** Handlers for the DNS resolution parameters of servers (manual 5.2, 5.3). */
final class ServerNameParameters {

    private static final List<String> OPTIONS =
            List.of("allow-dup-ip", "prevent-dup-ip", "ignore-weight");

    private final Load load;

    ServerNameParameters(Load load) {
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
        registry.on("init-addr", (line, server) -> server.naming.first = first(line));
    }

    private Resolvers resolvers(Line line) throws Refusal {
        return section(load, line, line.take("the name of a resolvers section"));
    }

    /** Returns the resolvers section with this name. */
    static Resolvers section(Load load, Line line, Word name) throws Refusal {
        Resolvers section = load.shared().resolvers.get(name.text());
        if (section == null && name.is(ResolversReader.DEFAULT_NAME)) {
            return ResolversReader.ofSystem(load, line);
        }
        if (section == null) {
            throw line.unknown(name, "resolvers section", load.shared().resolvers.keySet());
        }
        return section;
    }

    private static List<IpNetwork> networks(Line line) throws Refusal {
        Word word = line.take("networks such as 10.0.0.0/8");
        List<IpNetwork> networks = new ArrayList<>();
        for (String text : word.text().split(",")) {
            IpNetwork network = IpNetwork.parse(text);
            if (network == null) {
                throw line.error(
                        word,
                        "'%s' is not a network".formatted(text),
                        "expected for example 10.0.0.0/8,192.168.0.0/16");
            }
            networks.add(network);
        }
        return networks;
    }

    private static void options(Line line, NamingDraft naming) throws Refusal {
        Word word = line.take("options such as allow-dup-ip");
        for (String option : word.text().split(",")) {
            switch (option) {
                case "allow-dup-ip" -> naming.sharesAddresses = true;
                case "prevent-dup-ip" -> naming.sharesAddresses = false;
                case "ignore-weight" -> naming.keepsWeight = true;
                default -> throw line.unknown(word, "option", OPTIONS);
            }
        }
    }

    private static List<First> first(Line line) throws Refusal {
        Word word = line.take("methods such as libc,none");
        List<First> methods = new ArrayList<>();
        for (String method : word.text().split(",")) {
            switch (method) {
                case "last" -> methods.add(new First.Last());
                case "libc" -> methods.add(new First.OfSystem());
                case "none" -> methods.add(new First.Later());
                default -> {
                    IpAddress address = IpAddress.parse(method);
                    if (address == null) {
                        throw line.error(
                                word,
                                "'%s' is not an 'init-addr' method".formatted(method),
                                "use last, libc, none or an IP address");
                    }
                    methods.add(new First.Given(address));
                }
            }
        }
        return methods;
    }
}
