package io.aplomb.platform.file;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.platform.model.Alerts;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.NetworkAccess;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.model.Program;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.model.SiteLink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;

/** The reader of platform files. It reports all errors of a file at once. */
public final class PlatformReader {
    /**
     * Each application has up to two of the cluster's 500 secrets, and a block of the 400 default
     * ports.
     */
    private static final int MAX_APPLICATIONS = 200;

    /**
     * The instances, file servers, workers and jobs of a site. The cluster schedules all of them
     * together.
     */
    private static final int MAX_PROGRAMS = 2000;

    private final YamlReader yaml;
    private final Value root;
    private final Predicate<String> exists;
    private final Map<IpAddress, String> owners = new HashMap<>();

    /**
     * A valid file.
     *
     * @param text its text with all that it inherits, which needs no other file
     * @param bases the names of the files that it extends
     * @param slips the errors that only keep it from being planned or applied
     * @param omissions the safeguards about which it says nothing, each with the lines to add
     */
    public record Result(
            PlatformFile contents,
            String text,
            Set<String> bases,
            List<Diagnostic> slips,
            List<String> omissions) {}

    private PlatformReader(YamlReader yaml, Value root, Predicate<String> exists) {
        this.yaml = yaml;
        this.root = root;
        this.exists = exists;
    }

    /**
     * Reads a file.
     *
     * @param file its name in messages
     * @param exists tests whether a local path that it names exists
     * @param diagnostics receives the errors, in the order of their positions
     * @return empty if there is an error
     */
    public static Optional<PlatformFile> read(
            String file, String text, Predicate<String> exists, Diagnostics diagnostics) {
        return read(file, text, exists, _ -> Optional.empty(), diagnostics).map(Result::contents);
    }

    /**
     * Like {@link #read(String, String, Predicate, Diagnostics)}, for a file that may extend
     * others.
     *
     * @param bases returns the text of a file in the same directory, if it exists
     */
    public static Optional<Result> read(
            String file,
            String text,
            Predicate<String> exists,
            Function<String, Optional<String>> bases,
            Diagnostics diagnostics) {
        Optional<Result> result = open(file, text, exists, bases, diagnostics);
        result.ifPresent(opened -> diagnostics.addAll(opened.slips()));
        return result.filter(opened -> opened.slips().isEmpty());
    }

    /**
     * Like {@link #read(String, String, Predicate, Function, Diagnostics)}, but also returns a file
     * whose only errors are {@linkplain YamlReader#slip slips}. An earlier release may have applied
     * and stored such a file, so a new check of what was valid must report a slip.
     */
    public static Optional<Result> open(
            String file,
            String text,
            Predicate<String> exists,
            Function<String, Optional<String>> bases,
            Diagnostics diagnostics) {
        Diagnostics found = new Diagnostics();
        Diagnostics slips = new Diagnostics();
        YamlReader yaml = new YamlReader(file, found, slips);
        Set<String> extended = new HashSet<>();
        Function<String, Optional<String>> recorded =
                name -> {
                    extended.add(name);
                    return bases.apply(name);
                };
        Optional<Node> merged = new Inheritance(recorded, found, slips).read(file, text);
        Optional<Value> top = merged.flatMap(node -> root(yaml, node));
        Optional<PlatformFile> contents =
                top.map(root -> new PlatformReader(yaml, root, exists).sites());
        if (found.hasErrors() || contents.isEmpty()) {
            diagnostics.addAll(inOrder(slips, found));
            return Optional.empty();
        }
        String whole = extended.isEmpty() ? text : Inheritance.print(merged.orElseThrow());
        return Optional.of(
                new Result(
                        contents.get(),
                        whole,
                        Set.copyOf(extended),
                        inOrder(slips),
                        Omissions.of(top.orElseThrow(), contents.get().main())));
    }

    private static List<Diagnostic> inOrder(Diagnostics... lists) {
        return Stream.of(lists)
                .flatMap(list -> list.all().stream())
                .sorted(Comparator.comparing(Diagnostic::position))
                .toList();
    }

    private static Optional<Value> root(YamlReader yaml, Node node) {
        Optional<Value> root = new ShapeCheck(yaml).value("the platform", node, node, Grammar.FILE);
        int applications = root.map(value -> value.children("applications").size()).orElse(0);
        if (applications > MAX_APPLICATIONS) {
            yaml.error(
                    root.orElseThrow().at("applications"),
                    "there are %d applications; the limit is %d"
                            .formatted(applications, MAX_APPLICATIONS));
            return Optional.empty();
        }
        return root;
    }

    private PlatformFile sites() {
        SiteMachines machines = new SiteMachines(yaml, root, owners);
        Optional<SiteMachines> others =
                root.get("recovery-site").map(site -> new SiteMachines(yaml, site, owners));
        NetworkReader network = new NetworkReader(yaml, root);
        Platform main =
                main(
                        machines,
                        network.read(machines, others),
                        others.flatMap(each -> link(true, each)));
        Optional<Platform> recovery =
                others.map(each ->
                        recovery(
                                main,
                                root.get("recovery-site").orElseThrow(),
                                each,
                                network.read(each, Optional.of(machines)),
                                link(false, machines)));
        return new PlatformFile(main, recovery);
    }

    private Platform main(SiteMachines machines, NetworkAccess network, Optional<SiteLink> link) {
        String name = root.text("name").orElse("");

        DataReader data = new DataReader(yaml, machines);
        Optional<Database> database = root.get("database").map(value -> data.database(value, root));
        List<Application> applications = applications(machines, database);
        Platform platform =
                new Platform(
                        name,
                        machines.addresses(),
                        machines.witness(),
                        root.text("timing").orElse("default"),
                        mainEntry(machines, applications),
                        applications,
                        database,
                        valkey().map(reader -> reader.read(machines, applications))
                                .orElse(List.of()),
                        data.sharedFiles(root),
                        root.get("backups").map(data::backups),
                        root.get("alerts").map(new AlertsReader(yaml)::read).orElse(Alerts.NONE),
                        root.get("logs").flatMap(new LogsReader(yaml)::read),
                        network,
                        root.texts("random-secrets"),
                        link,
                        new StagingReader(yaml, root).read());
        new StagingReader(yaml, root).check(platform);
        checkPorts(platform, machines);
        checkPrograms(platform);
        checkSeparation(platform);
        new TcpReader(yaml, entrySection()).check(platform);
        for (Value application : root.children("applications").values()) {
            new DeploymentReader(yaml, application).check(platform);
            new RoutingReader(yaml, application).check(platform);
        }
        return platform;
    }

    private List<Application> applications(SiteMachines machines, Optional<Database> database) {
        List<Application> applications = new ArrayList<>();
        Map<String, String> routes = new HashMap<>();
        for (Map.Entry<String, Value> each : root.children("applications").entrySet()) {
            ApplicationReader reader = new ApplicationReader(yaml, each.getKey(), each.getValue());
            boolean alone = root.children("applications").size() == 1;
            Application application =
                    reader.read(
                            machines,
                            database.map(
                                    set -> alone ? set.name() : each.getKey().replace('-', '_')),
                            new DefaultPorts(root).of(each.getKey(), each.getValue()),
                            new TcpReader(yaml, entrySection()).read(each.getKey()));
            reader.localPaths().forEach(this::requireFile);
            if (!entrySection().has("haproxy")) {
                addRoutes(each.getValue(), application, routes);
            }
            if (application.instances() > 1 && !entrySection().flag("balancer", true)) {
                yaml.error(
                        each.getValue().at("tomcat"),
                        "several instances need a balancer",
                        "remove 'instances'");
            }
            applications.forEach(other -> checkService(each.getValue(), application, other));
            applications.add(application);
        }
        return applications;
    }

    /** Records the application of each host name and path, and refuses a second one. */
    private void addRoutes(Value value, Application application, Map<String, String> routes) {
        Application.Routing routing = application.routing();
        for (String host : routing.hosts().isEmpty() ? List.of("") : routing.hosts()) {
            String earlier =
                    routes.putIfAbsent(
                            host.toLowerCase(Locale.ROOT) + routing.path(), application.name());
            if (earlier != null && !earlier.equals(application.name())) {
                yaml.error(
                        value.at("path"),
                        "%s and %s would receive the same requests"
                                .formatted(earlier, application.name()),
                        "give one of them its own 'path' or 'host'");
                return;
            }
        }
    }

    /** Refuses a unit that two applications would start and stop independently. */
    private void checkService(Value value, Application application, Application earlier) {
        if (application.program() instanceof Program.Service service
                && earlier.program() instanceof Program.Service other
                && service.name().equals(other.name())
                && !Collections.disjoint(application.on(), earlier.on())) {
            yaml.error(
                    value.at("service"),
                    "%s and %s would both control the service %s"
                            .formatted(earlier.name(), application.name(), service.name()),
                    "describe it as one application, or put them on different machines");
        }
    }

    /**
     * Returns the section {@code entry}. If the section is missing, which has been reported, an
     * empty one stands for it.
     */
    private Value entrySection() {
        return root.get("entry").orElse(new Value(root.at(), "", List.of(), Map.of(), Set.of()));
    }

    private Entry mainEntry(SiteMachines machines, List<Application> applications) {
        Value value = entrySection();
        value.get("vcl").ifPresent(this::requireFile);
        value.get("haproxy").ifPresent(this::requireFile);
        value.get("tls")
                .flatMap(tls -> tls.get("certificate"))
                .filter(path -> !path.text().startsWith("/"))
                .ifPresent(this::requireFile);
        EntryReader reader = new EntryReader(yaml, value);
        reader.checkKeys(applications.size());
        root.get("entry").ifPresent(_ -> reader.checkAddress(root.has("recovery-site")));
        value.text("move")
                .flatMap(Entry::script)
                .map(path -> new Value(value.at("move"), path, List.of(), Map.of(), Set.of()))
                .ifPresent(this::requireFile);
        List<String> on =
                value.has("on")
                        ? machines.nodes(value, "on")
                        : applications.stream()
                                .flatMap(each -> each.on().stream())
                                .distinct()
                                .toList();
        return reader.read(machines, value, on, applications);
    }

    private void requireFile(Value path) {
        if (!exists.test(path.text())) {
            yaml.error(
                    path.at(),
                    "there is no file '%s'".formatted(path.text()),
                    "a relative path begins at the directory of this file");
        }
    }

    private Optional<SiteLink> link(boolean main, SiteMachines peer) {
        Map<String, String> options = root.get("recovery-site").orElseThrow().pairs("options");
        return peer.addresses().entrySet().stream()
                .filter(each -> !peer.witness().equals(Optional.of(each.getKey())))
                .findFirst()
                .map(each -> new SiteLink(main, each.getKey(), each.getValue(), options));
    }

    private Platform recovery(
            Platform main,
            Value site,
            SiteMachines machines,
            NetworkAccess network,
            Optional<SiteLink> link) {
        checkRecovery(main, site);
        List<String> on = machines.nodes(site, "applications");
        List<String> databaseServers = machines.nodes(site, "database");
        List<String> fileServers = machines.nodes(site, "files");
        new DataReader(yaml, machines).checkFileServers(site.at("files"), fileServers);
        Platform platform =
                new Platform(
                        site.text("name").orElse(""),
                        machines.addresses(),
                        machines.witness(),
                        main.timing(),
                        new EntryReader(yaml, entrySection())
                                .read(machines, site, on, main.applications()),
                        main.applications().stream().map(each -> each.movedTo(on)).toList(),
                        main.database().map(each -> each.movedTo(databaseServers)),
                        main.valkeys().stream().map(valkey -> valkey.movedTo(on)).toList(),
                        main.files().map(each -> each.movedTo(fileServers)),
                        main.backups(),
                        main.alerts(),
                        main.logServer(),
                        network,
                        root.texts("random-secrets"),
                        link,
                        main.staging());
        checkPorts(platform, machines);
        checkPrograms(platform);
        return platform;
    }

    private void checkRecovery(Platform main, Value site) {
        if (site.text("name").equals(Optional.of(main.name()))) {
            yaml.error(site.at("name"), "both sites have this name", "choose another name");
        }
        site.children("machines")
                .forEach((name, value) -> {
                    if (main.machines().containsKey(name)) {
                        yaml.error(
                                value.at(),
                                "both sites have a machine '%s'".formatted(name),
                                "rename one of them");
                    }
                });
        if (root.has("entry") && site.has("address") == main.entry().external()) {
            yaml.error(
                    site.at("address"),
                    site.has("address")
                            ? "'address' has no effect with an external entry"
                            : "'recovery-site' needs 'address'",
                    site.has("address") ? "remove it" : "add it");
        }
        if (site.has("database") != root.has("database")) {
            yaml.error(
                    site.at("database"),
                    "only one of the sites has a database",
                    "write 'database' for both, or for neither");
        }
        if (site.has("files") && main.files().isEmpty()) {
            yaml.error(site.at("files"), "the main site has no shared files", "remove 'files'");
        }
        if (main.files().isPresent()
                && !site.has("files")
                && site.items("applications").size() > 1) {
            yaml.error(
                    site.at("applications"),
                    "several machines need a volume to share the files",
                    "add 'files' with its servers");
        }
    }

    /** Checks the accounts and the databases that keep the applications apart. */
    private void checkSeparation(Platform platform) {
        Map<Integer, String> numbers = new HashMap<>();
        Optional<String> owner = platform.files().flatMap(SharedFiles::owner);
        for (Application each : platform.applications()) {
            Value value = Objects.requireNonNull(root.children("applications").get(each.name()));
            each.database()
                    .filter(platform.otherDatabases()::contains)
                    .flatMap(OwnedDatabase::problem)
                    .ifPresent(problem ->
                            yaml.error(
                                    value.at("database"),
                                    problem,
                                    "choose another with 'database'"));
            new ApplicationReader(yaml, each.name(), value).checkDatabases(each, platform);
            if (each.account().id().isEmpty()) {
                continue;
            }
            String earlier = numbers.putIfAbsent(each.account().id().getAsInt(), each.name());
            if (earlier != null) {
                yaml.error(
                        value.at(),
                        "the accounts of %s and %s would have the same number"
                                .formatted(earlier, each.name()),
                        "rename the newer one, or create an account for it and name that in 'user'");
            }
            if (owner.isPresent()) {
                yaml.error(
                        value.at(),
                        "the account of %s could not use the shared files of %s"
                                .formatted(each.name(), owner.get()),
                        "add 'user', or remove 'owner' to give each application its own directory");
            }
        }
    }

    private Optional<ValkeyReader> valkey() {
        return root.get("valkey")
                .map(section -> new ValkeyReader(yaml, section, DataReader.blocks(root)));
    }

    private void checkPrograms(Platform platform) {
        int programs = platform.applications().stream().mapToInt(PlatformReader::programs).sum();
        if (programs > MAX_PROGRAMS) {
            yaml.error(
                    root.at("applications"),
                    "%s would have %d instances, file servers, workers and jobs; the limit is %d"
                            .formatted(platform.name(), programs, MAX_PROGRAMS));
        }
    }

    private static int programs(Application application) {
        int machines = application.on().size();
        Deployment deployment = application.deployment();
        return (application.single() ? 1 : machines * application.instances())
                + (deployment.staticFiles().isPresent() ? machines : 0)
                + deployment.workers().stream()
                        .mapToInt(worker -> worker.single() ? 1 : machines * worker.count())
                        .sum()
                + deployment.jobs().size();
    }

    private void checkPorts(Platform platform, SiteMachines machines) {
        valkey().ifPresent(reader -> reader.reservePorts(platform, machines));
        for (int port : platform.entryPorts()) {
            machines.reserve(root, platform.entry().balancers(), port, "the load balancer");
        }
        platform.database()
                .ifPresent(database -> {
                    Value value = root.get("database").orElseThrow();
                    machines.reserve(
                            value,
                            platform.applicationMachines(),
                            Database.LOCAL_PORT,
                            "the route to the database");
                    machines.reserve(value, database.on(), database.port(), "the database");
                });
        for (Application application : platform.applications()) {
            Value value =
                    Objects.requireNonNull(root.children("applications").get(application.name()));
            application
                    .allPorts()
                    .forEach(port ->
                            machines.reserve(value, application.on(), port, application.name()));
        }
    }
}
