package io.aplomb.platform.file;

import io.aplomb.base.InvisibleCharacters;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The reader of one application. Not thread-safe. */
record ApplicationReader(YamlReader yaml, String name, Value value) {
    private static final List<String> KINDS =
            List.of("tomcat", "command", "php", "image", "service", "agent");

    /** The names of other sections of the generated haproxy.cfg. */
    private static final Set<String> RESERVED = Set.of("entry", "database", "cache", "origin");

    private static final String DOCKER = "docker-compatible";

    static final int MAX_PORT = 65_535;

    /**
     * Reads the application.
     *
     * @param usualDatabase its database unless it names one; empty if the platform has none
     */
    Application read(
            SiteMachines machines,
            Optional<String> usualDatabase,
            int defaultPort,
            List<Application.TcpPort> tcp) {
        if (RESERVED.contains(name)) {
            yaml.error(
                    value.at(), "the name '%s' is reserved".formatted(name), "choose another name");
        }
        checkKeys();
        if (value.text("command").orElse("").matches("\\s*\\w+=.*")) {
            yaml.error(
                    value.at("command"),
                    "the command is not run by a shell, so it cannot begin with a variable",
                    "move the variable to 'environment', or put 'env' before it");
        }
        checkCommands();
        List<String> on = machines.placement(value);
        for (Value spare : value.items("spare")) {
            if (!on.contains(spare.text())) {
                yaml.error(
                        spare.at(),
                        "%s does not run %s".formatted(spare.text(), name),
                        "add it to 'on'");
            }
        }
        int port = value.count("port", defaultPort);
        int instances = value.get("tomcat").map(tomcat -> tomcat.count("instances", 1)).orElse(1);
        if (port + instances - 1 > MAX_PORT) {
            yaml.error(
                    value.at("port"), "the last instance would have no port", "use a lower port");
        }
        String path = value.text("path").orElse("").replaceFirst("/$", "");
        return new Application(
                name,
                on,
                value.texts("spare"),
                program(path),
                account(),
                databases(usualDatabase),
                port,
                instances,
                single(instances),
                tcp,
                new RoutingReader(yaml, value).read(path, port, instances),
                value.count("start-timeout", 120),
                value.count("stop-timeout", 45),
                new DeploymentReader(yaml, value).read(port));
    }

    /** Reports the command lines with which no program could start. */
    private void checkCommands() {
        List<Value> lines = new ArrayList<>(value.get("command").stream().toList());
        for (String key : List.of("workers", "jobs")) {
            for (Value section : value.children(key).values()) {
                section.get("command").ifPresent(lines::add);
                section.get("health").ifPresent(lines::add);
            }
        }
        for (Value line : lines) {
            InvisibleCharacters.firstIn(line.text().stripLeading().split("[ \t'\"]", 2)[0])
                    .ifPresent(_ ->
                            yaml.slip(
                                    line.at(),
                                    "the name of the program has an invisible character",
                                    "type the line again"));
        }
        value.get("tomcat").flatMap(tomcat -> tomcat.get("java-options")).ifPresent(lines::add);
        for (Value line : lines) {
            if (!SecretReferences.in(line.text()).isEmpty()) {
                yaml.slip(
                        line.at(),
                        "a command line cannot have a secret, because every account can read it",
                        "put the secret into 'environment'");
            }
        }
    }

    private void checkKeys() {
        List<String> kinds =
                KINDS.stream()
                        .filter(value::has)
                        // The command of an image replaces the image's own.
                        .filter(each -> !each.equals("command") || !value.has("image"))
                        .toList();
        if (kinds.size() != 1) {
            yaml.error(
                    kinds.isEmpty() ? value.at() : value.at(kinds.getLast()),
                    "'%s' needs exactly one of %s".formatted(name, String.join(", ", KINDS)),
                    kinds.isEmpty() ? "add one, such as: command: ./server" : "remove one of them");
            return;
        }
        String kind = kinds.getFirst();
        allowOnlyWith(kind, "parameters", "agent");
        allowOnlyWith(kind, "build", "command", "php");
        allowOnlyWith(kind, "dependencies", "command", "php");
        List.of("release", "mask", "workers", "jobs", "static")
                .forEach(key -> allowOnlyWith(kind, key, "command", "php", "image"));
        allowOnlyWith(kind, DOCKER, "image");
        allowOnlyWith(kind, "static-port", "command", "image");
        allowOnlyWith(kind, "files", "command", "php", "agent");
        List.of("environment", "limits", "shared", "scratch")
                .forEach(key -> allowOnlyWith(kind, key, "tomcat", "command", "php", "image"));
        List.of("database", "extensions")
                .forEach(key ->
                        allowOnlyWith(kind, key, "tomcat", "command", "php", "image", "agent"));
    }

    private boolean single(int instances) {
        boolean single = value.flag("single", false);
        if (single) {
            new EntryReader(yaml, value).exclude("'single'", "spare");
        }
        if (single && instances > 1) {
            yaml.error(
                    value.at("single"),
                    "'single' excludes several instances",
                    "remove 'instances'");
        }
        return single;
    }

    private Account account() {
        boolean startedAsRoot = value.has("service") || value.has("agent");
        return value.text("user")
                .map(Account::existing)
                .orElse(startedAsRoot ? Account.ROOT : Account.of(name, value.flag(DOCKER, false)));
    }

    private List<String> databases(Optional<String> usual) {
        if (usual.isEmpty() && value.has("database")) {
            yaml.error(
                    value.at("database"),
                    "the platform has no database servers",
                    "add the section 'database'");
        }
        if (usual.isEmpty() || value.has("service")) {
            return List.of();
        }
        return value.has("database") ? value.texts("database") : List.of(usual.get());
    }

    /** Checks that each further database has one owner, and a variable of its own. */
    void checkDatabases(Application application, Platform platform) {
        Set<String> variables = new HashSet<>();
        for (String database : application.furtherDatabases()) {
            OwnedDatabase.problem(database)
                    .ifPresent(problem -> yaml.error(value.at("database"), problem));
            if (database.equals(platform.database().orElseThrow().name())
                    || platform.applications().stream()
                            .anyMatch(other ->
                                    other.databases().contains(database)
                                            && !other.database().equals(application.database()))) {
                yaml.error(
                        value.at("database"),
                        "the database '%s' would have two owners".formatted(database),
                        "choose another name");
            }
            if (!variables.add(application.urlVariable(database))) {
                yaml.error(
                        value.at("database"),
                        "two databases would have the variable "
                                + application.urlVariable(database),
                        "rename one of them");
            }
        }
    }

    private void allowOnlyWith(String kind, String key, String... kinds) {
        if (value.has(key) && !Arrays.asList(kinds).contains(kind)) {
            yaml.error(
                    value.at(key),
                    "'%s' applies only to %s".formatted(key, String.join(", ", kinds)),
                    "remove it");
        }
    }

    private Program program(String path) {
        Map<String, String> environment = value.pairs("environment");
        Optional<Value> tomcat = value.get("tomcat");
        if (tomcat.isPresent()) {
            return new Program.Tomcat(
                    tomcat.get().text("war").orElse(""),
                    tomcat.get().text("home").orElse("/opt/tomcat"),
                    tomcat.get().text("java-home"),
                    tomcat.get().text("java-options"),
                    tomcat.get().text("alive").orElse(path + "/"),
                    environment);
        }
        if (value.has("php")) {
            return new Program.Php(
                    value.text("php").orElse(""),
                    value.pairs("static"),
                    value.text("files"),
                    environment);
        }
        if (value.has("image")) {
            return new Program.Image(
                    value.text("image").orElse(""),
                    value.text("command"),
                    environment,
                    value.flag(DOCKER, false));
        }
        if (value.has("agent")) {
            return new Program.Agent(
                    value.text("agent").orElse(""), value.pairs("parameters"), value.text("files"));
        }
        return value.has("service")
                ? new Program.Service(value.text("service").orElse(""))
                : new Program.Command(
                        value.text("command").orElse(""), value.text("files"), environment);
    }

    /** Returns the values that name local files. */
    List<Value> localPaths() {
        Optional<Value> tomcat = value.get("tomcat");
        return Stream.of(
                        value.get("files"),
                        value.get("image").filter(image -> Program.Image.isArchive(image.text())),
                        tomcat.flatMap(each -> each.get("war")),
                        tomcat.flatMap(each -> each.get("home"))
                                .filter(home -> !home.text().startsWith("/")))
                .flatMap(Optional::stream)
                .toList();
    }
}
