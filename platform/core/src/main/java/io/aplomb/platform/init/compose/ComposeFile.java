package io.aplomb.platform.init.compose;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.ProjectFiles;
import io.aplomb.platform.init.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The conversion of one Compose file. Not thread-safe. */
public final class ComposeFile {
    /** The names under which Compose looks for its file, in its order. */
    public static final List<String> NAMES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml");

    /** Several checks compare each service with all others, and each volume with all others. */
    private static final int MAX_SERVICES = 100;

    private static final int MAX_VOLUMES = 1000;

    /** The first start of many images copies their files to a volume, and creates the tables. */
    private static final String START_TIMEOUT_S = "600";

    /**
     * The default of Compose. The first process of many images ignores SIGTERM, and the clients of
     * a single instance wait until it has been killed.
     */
    private static final String DEFAULT_STOP_TIMEOUT_S = "10";

    private static final String RESOLVE =
            "convert the output of 'docker compose config', which has resolved it";

    private final Roles roles;
    private final ProjectFiles files;
    private final Inferred inferred;
    private final Section application;
    private final List<StoreReferences> references;
    private final Environments environments;

    private ComposeFile(Roles roles, ProjectFiles files, Inferred inferred) {
        this.roles = roles;
        this.files = files;
        this.inferred = inferred;
        application = inferred.application();
        references =
                roles.stores().stream().map(store -> new StoreReferences(store, inferred)).toList();
        environments = new Environments(inferred, references);
    }

    /**
     * Converts a file.
     *
     * @param file its name in its directory
     * @param shell the variables of the user's shell
     * @param errors receives what cannot be converted
     * @return nothing if there is an error
     */
    public static Optional<Inferred> convert(
            String file,
            String text,
            ProjectFiles files,
            Map<String, String> shell,
            Diagnostics errors) {
        YamlReader yaml = new YamlReader(file, errors);
        Interpolation variables = new Interpolation(shell, errors);
        files.text(".env").ifPresent(content -> variables.define(".env", content));
        return yaml.parse(text)
                .flatMap(root ->
                        convert(
                                new Element(yaml, variables, root, root, "a Compose file"),
                                files,
                                errors))
                .filter(_ -> !errors.hasErrors());
    }

    private static Optional<Inferred> convert(
            Element root, ProjectFiles files, Diagnostics errors) {
        root.get("include").ifPresent(each -> each.refuse("'include' is not followed", RESOLVE));
        Map<String, Element> all = root.get("services").map(Element::entries).orElse(Map.of());
        if (all.size() > MAX_SERVICES
                || all.values().stream().mapToInt(each -> each.items("volumes").size()).sum()
                        > MAX_VOLUMES) {
            root.refuse(
                    "the file has more than %d services or %d volumes"
                            .formatted(MAX_SERVICES, MAX_VOLUMES),
                    "keep those of one application");
            return Optional.empty();
        }
        List<Service> services =
                all.entrySet().stream()
                        .filter(each -> each.getValue().items("profiles").isEmpty())
                        .map(each -> Service.read(each.getKey(), each.getValue(), files))
                        .toList();
        services.forEach(ComposeFile::requireImage);
        Optional<Roles> roles = Roles.of(services).filter(_ -> !errors.hasErrors());
        if (roles.isEmpty()) {
            if (!errors.hasErrors()) {
                root.refuse(
                        "the file has no application in 'services'",
                        "add its service, or run 'aplomb init' in its project's directory");
            }
            return Optional.empty();
        }
        Service server = roles.get().server();
        Inferred inferred =
                new Inferred(
                        server.name().matches("app|web|server|api|backend")
                                ? server.program()
                                : server.name(),
                        "Compose");
        new ComposeFile(roles.get(), files, inferred).convert();
        all.forEach((name, service) ->
                service.items("profiles")
                        .forEach(_ ->
                                inferred.note(
                                        service.position(),
                                        "left out: %s, which only a profile starts"
                                                .formatted(name))));
        noteTheRest(root, files, inferred);
        return Optional.of(inferred);
    }

    private static void requireImage(Service service) {
        Element element = service.element();
        if (element.get("extends").isPresent()) {
            element.get("extends").get().refuse("'extends' is not followed", RESOLVE);
        } else if (service.image().isEmpty()) {
            element.refuse(
                    service.name() + " has no 'image', and Aplomb builds none",
                    "build and push it, and name it in 'image'; or run 'aplomb init' in the project's directory");
        } else if (!service.image()
                .matches(
                        "([a-z0-9][a-z0-9.:-]*/)?[a-z0-9][a-z0-9_./-]*(:\\w[\\w.-]*)?(@sha256:[0-9a-f]{64})?")) {
            element.get("image")
                    .orElseThrow()
                    .refuse(
                            "this is not the name of an image",
                            "check it, and set the variables that it uses");
        }
    }

    private static void noteTheRest(Element root, ProjectFiles files, Inferred inferred) {
        Map<String, SourcePosition> unset = root.variables().unset();
        unset.values().stream()
                .min(SourcePosition::compareTo)
                .ifPresent(first ->
                        inferred.note(
                                first,
                                "these variables are not set, so they are empty: "
                                        + String.join(", ", unset.keySet())));
        Stream.of(".override.yaml", ".override.yml")
                .map(suffix -> root.position().file().replaceFirst("\\.ya?ml$", "") + suffix)
                .filter(files::isFile)
                .forEach(name ->
                        inferred.note(
                                SourcePosition.ofFile(name),
                                "left out: this file; to include it, " + RESOLVE));
        root.get("volumes")
                .map(Element::entries)
                .orElse(Map.of())
                .forEach((name, volume) -> {
                    if (!volume.entries().isEmpty()) {
                        inferred.note(
                                volume.position(),
                                "left out: the settings of the volume %s; it begins empty"
                                        .formatted(name));
                    }
                });
        root.entries()
                .forEach((key, value) -> {
                    if (!key.matches(
                            "services|volumes|networks|secrets|configs|name|version|x-.*")) {
                        inferred.note(
                                value.position(),
                                "left out: '%s', for which the platform has no counterpart"
                                        .formatted(key));
                    }
                });
    }

    private void convert() {
        Service server = roles.server();
        Element image = server.element().get("image").orElseThrow();
        if (server.image().matches(".*[:-]fpm(-[\\w.-]*)?")) {
            image.refuse(
                    "this image serves FastCGI, and an application must serve HTTP",
                    "use its variant with Apache or nginx");
        }
        application.put("image", server.image(), image.position());
        application.put("docker-compatible", "true", server.position());
        new Commands(references)
                .line(server)
                .ifPresent(line -> application.put("command", line, commandPosition(server)));
        new Ports(server, inferred).convert();
        application.put("start-timeout", START_TIMEOUT_S, server.position());
        new ServiceKeys(server, inferred).stopTimeout(application);
        application.put("stop-timeout", DEFAULT_STOP_TIMEOUT_S, server.position());
        new ServiceKeys(server, inferred).limits();
        directories();
        environments.add(roles.own());
        roles.companions().forEach(this::companion);
        roles.own().forEach(each -> new ServiceKeys(each, inferred).check());
        roles.account(inferred);
        stores();
        single();
        environments.write();
    }

    private void directories() {
        Mount.addAll(roles.own(), files, inferred);
        for (Service service : roles.own()) {
            if (service.element()
                    .get("read_only")
                    .filter(each -> each.text().equals("true"))
                    .isEmpty()) {
                application.add("scratch", "/", service.position());
            }
            service.element()
                    .items("tmpfs")
                    .forEach(each ->
                            application.add(
                                    "scratch", each.text().split(":", 2)[0], each.position()));
        }
    }

    private void companion(Service service) {
        List<String> arguments = new ArrayList<>(environments.assignments(service));
        new Commands(references).line(service).ifPresent(arguments::add);
        String line = environments.removals(service) + String.join(" ", arguments);
        new ServiceKeys(service, inferred).leaveOutLimits();
        if (arguments.isEmpty() || !service.element().items("ports").isEmpty()) {
            service.element()
                    .refuse(
                            "%s is a second server of the same image, and an application has one"
                                    .formatted(service.name()),
                            "remove this service; the platform runs the first on several machines");
        } else if (!roles.runsOnce(service)) {
            worker(service, line);
        } else if (application.has("release")) {
            service.element()
                    .refuse(
                            "an application has one release command, and this is the second service that runs once",
                            "join the two with 'sh -c'");
        } else {
            application.put("release", line, commandPosition(service));
        }
    }

    /** A scheduler must not run twice, and the file does not say which service is one. */
    private void worker(Service service, String line) {
        String name = Inferred.validName(service.name(), "worker");
        if (application.section("workers").has(name)) {
            service.element()
                    .refuse("two workers would have the name " + name, "rename this service");
        }
        Section worker = application.section("workers").section(name);
        worker.put("command", line, commandPosition(service));
        if (!service.isScaled()) {
            worker.put("single", "true", service.position());
        }
        new ServiceKeys(service, inferred).stopTimeout(worker);
        service.element()
                .get("healthcheck")
                .ifPresent(check ->
                        inferred.note(
                                check.position(),
                                "left out: this health check, which would run in another container than the worker"));
    }

    private void stores() {
        for (int i = 0; i < references.size(); i++) {
            Store store = roles.stores().get(i);
            store.addTo(inferred);
            if (!environments.names(references.get(i))) {
                store.service()
                        .element()
                        .refuse(
                                "no variable of %s names %s, so the application cannot be given the platform's server"
                                        .formatted(roles.server().name(), store.service().name()),
                                "add the variables with which the image finds it, or remove this service");
            }
        }
    }

    /**
     * Compose runs one container unless the file asks for more, and many applications rely on that:
     * they keep locks, queues or a scheduler in memory. With volumes and no database server, the
     * state of an application can only be in files.
     */
    private void single() {
        Service server = roles.server();
        Optional<SourcePosition> sqlite = environments.sqlite().map(Setting::position);
        if (application.has("shared")
                && !inferred.platform().has("database")
                && !server.isScaled()) {
            inferred.sqlite(sqlite.orElse(server.position()));
            inferred.sqliteConflict()
                    .ifPresent(reason -> server.element().refuse(reason, "add such a service"));
        } else if (sqlite.isPresent() || !server.isScaled()) {
            application.put("single", "true", sqlite.orElse(server.position()));
        }
    }

    private static SourcePosition commandPosition(Service service) {
        return service.element()
                .get("command")
                .or(() -> service.element().get("entrypoint"))
                .orElse(service.element())
                .position();
    }
}
