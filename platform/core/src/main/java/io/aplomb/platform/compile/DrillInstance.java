package io.aplomb.platform.compile;

import io.aplomb.base.BundledText;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.model.Valkey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An instance as the drill of a standby site runs it: with the same program and port, but on the
 * copies of the database and of the shared files, and with an empty Valkey of its own. Immutable.
 *
 * <p>A definition no longer shows where {@code ${DATABASE_HOST}} has been expanded. The host is
 * therefore replaced only before the database's port, in a connection string that has that port,
 * and in a variable whose name says that it is a database's host. An application that takes these
 * from elsewhere finds no primary, and fails its check.
 *
 * @param machine one of those on which the original can run
 * @param server the address and the port of the drill's database server, if there is one
 * @param outgoing the other hosts to which it may connect; empty if all
 */
public record DrillInstance(
        Platform site,
        Instance original,
        String machine,
        Optional<Server> server,
        Optional<List<IpNetwork>> outgoing) {
    /** Above the default ports of Valkey, and below those of the applications. */
    private static final int FIRST_VALKEY_PORT = 17_000;

    private static final String VALKEY = BundledText.line(DrillInstance.class, "drill-valkey.sh");
    private static final String SUFFIX = ".drill";
    private static final String PORT = "(?<![\\w.])" + Database.LOCAL_PORT + "(?![\\w.])";
    private static final String LOOPBACK = "(?:127\\.0\\.0\\.1|localhost)(?![\\w.])";
    private static final String HOST_NAME =
            "(?i:\\b(?:\\w*_)?(?:DB|DATABASE|DATASOURCE|PG|POSTGRES|POSTGRESQL|SQL|MYSQL|MARIADB)_*(?:HOST|HOSTNAME|SERVER|ADDR|ADDRESS)|\\b(?:host|server)(?==[^']*"
                    + PORT
                    + "))";

    /** A database server. */
    public record Server(IpAddress address, int port) {}

    /** Returns the id of an application's resource in a drill. */
    public static String id(String application) {
        return application + SUFFIX;
    }

    /** Returns the id of the resource with an application's Valkey in a drill. */
    public static String valkeyId(String application) {
        return id(application) + "-valkey";
    }

    /** Returns the port of the drill's server for a database. */
    public static int port(Database database) {
        return NetworkPolicy.settingsOf(database).drillPort();
    }

    /**
     * Returns whether an instance gets its database and its files from variables, which a service
     * does not.
     */
    public static boolean isPossible(Instance instance) {
        return !instance.isFileServer()
                && instance.definition().parameters().containsKey("environment");
    }

    /** Returns the disabled resource. No other command takes it for an instance. */
    public Definition definition() {
        Definition renamed =
                new Definition(
                        id(original.application()),
                        original.definition().elements().stream().map(this::renamed).toList());
        Map<String, String> parameters = renamed.parameters();
        parameters.computeIfPresent("environment", (_, variables) -> redirected(variables));
        parameters.computeIfPresent("port_rules", (_, rules) -> redirected(rules));
        parameters.computeIfPresent(
                "base", (_, directory) -> directory.replace(original.id(), renamed.id()));
        Definition changed = renamed.withParameters(parameters).with(location(renamed.id()));
        List<Integer> realValkeys =
                site.valkeys().stream()
                        .flatMap(each -> Stream.of(each.port(), each.localPort()))
                        .toList();
        return outgoing.map(allowed -> new Destinations(site).rules(allowed, realValkeys))
                .map(rules -> changed.withParameter(Destinations.PARAMETER, rules))
                .orElse(changed)
                .disabled();
    }

    private Definition location(String id) {
        List<String> create = Script.split("resource create %s aplomb:Process".formatted(id));
        return new Script(
                        Definition.constraint(id, "location"),
                        List.of(create, Resources.only(id, List.of(machine))))
                .compile();
    }

    /**
     * Returns the resource of the temporary Valkey, if the application has one. The tasks that a
     * drill queues must not run on the real data after a takeover.
     */
    public Optional<Definition> valkeyDefinition() {
        return valkey().map(valkey -> {
            String id = valkeyId(original.application());
            Application application = site.application(original.application()).orElseThrow();
            String port = Integer.toString(temporaryPort(valkey));
            Map<String, String> parameters =
                    new TreeMap<>(
                            Map.of(
                                    "command", VALKEY,
                                    "health", "bash -c ': </dev/tcp/127.0.0.1/%s';".formatted(port),
                                    "user", application.account().name(),
                                    "log", LogFiles.of(application, "drill-valkey"),
                                    "environment",
                                            AgentCall.assignments(
                                                    new TreeMap<>(
                                                            Map.of(
                                                                    "REDIS_PORT",
                                                                    port,
                                                                    "REDIS_PASSWORD",
                                                                    SecretReferences.to(
                                                                            valkey.secret()))))));
            List<String> create = new ArrayList<>(List.of("resource", "create", id));
            create.addAll(AgentCall.arguments("aplomb:Process", parameters));
            return new Script(id, List.of(create, Resources.only(id, List.of(machine)))).compile();
        });
    }

    private Optional<Valkey> valkey() {
        return site.valkeys().stream()
                .filter(each -> each.application().equals(original.application()))
                .findFirst();
    }

    private int temporaryPort(Valkey valkey) {
        Set<Integer> used =
                NetworkPolicy.of(site)
                        .numbersOf(machine)
                        .boxed()
                        .collect(Collectors.toCollection(HashSet::new));
        used.addAll(site.entryPorts());
        site.valkeys().forEach(each -> used.add(each.localPort()));
        return IntStream.iterate(FIRST_VALKEY_PORT, port -> port + 1)
                .filter(port -> !used.contains(port))
                .skip(site.valkeys().indexOf(valkey))
                .findFirst()
                .orElseThrow();
    }

    private Element renamed(Element element) {
        Element renamed = element;
        for (String name : List.of("id", "rsc", "then")) {
            String value = element.attribute(name, "");
            if (value.contains(original.id())) {
                renamed =
                        renamed.with(
                                name, value.replace(original.id(), id(original.application())));
            }
        }
        return renamed.withChildren(
                element.children().stream()
                        .filter(child ->
                                !Set.of(Instance.APPLICATION, Instance.HEALTH)
                                        .contains(child.attribute("name", "")))
                        .map(this::renamed)
                        .toList());
    }

    private String redirected(String variables) {
        String text = variables;
        if (server.isPresent()) {
            Server copy = server.get();
            text =
                    text.replaceAll(
                                    "(" + HOST_NAME + "=)" + LOOPBACK + "(?!:)",
                                    "$1" + copy.address())
                            .replaceAll(
                                    LOOPBACK + ":" + PORT,
                                    BalancerText.endpoint(copy.address(), copy.port()))
                            .replaceAll(PORT, Integer.toString(copy.port()));
        }
        for (Valkey valkey : valkey().stream().toList()) {
            text =
                    text.replaceAll(
                            "(?<![\\w.])" + valkey.localPort() + "(?![\\w.])",
                            Integer.toString(temporaryPort(valkey)));
        }
        Optional<String> mount = site.files().map(SharedFiles::mount);
        if (mount.isPresent()) {
            text =
                    text.replaceAll(
                            "(?<![\\w./-])" + Pattern.quote(mount.get()) + "(?![\\w.-])",
                            "$0.aplomb-drill");
        }
        return text;
    }
}
