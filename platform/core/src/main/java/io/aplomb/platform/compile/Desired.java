package io.aplomb.platform.compile;

import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Backups;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.Platform;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The compiled form of one site's platform.
 *
 * @param address empty if the entry is external
 * @param files the configuration files: by machine, and then by name
 * @param artifacts the copies that each machine needs
 * @param commands the pcs commands that are equivalent to the definitions
 * @param secrets the secrets that the applications refer to
 */
public record Desired(
        Platform platform,
        Optional<Definition> address,
        Optional<Definition> ipv6Address,
        List<Instance> instances,
        List<Background> background,
        List<Build> builds,
        List<OwnDirectories> directories,
        List<PlatformOperation.RunRelease> releases,
        List<Task> masks,
        List<Definition> alerts,
        Map<String, Map<String, String>> files,
        Map<String, Set<Artifact>> artifacts,
        List<Requirement> requirements,
        List<List<String>> commands,
        Set<String> secrets) {
    /** The name of the load balancer's file. */
    public static final String HAPROXY = "haproxy.cfg";

    /** The name of the cache's file. */
    public static final String VCL = "default.vcl";

    /** The line by which the platform recognizes the files that it has written. */
    public static final String MARKER =
            "# Written by aplomb apply. Change the platform file, not this one.\n";

    /** The id of the resource of the entry address. */
    public static final String ADDRESS = Resources.ADDRESS;

    /** The id of the resource of the entry's additional IPv6 address. */
    public static final String IPV6_ADDRESS = Resources.IPV6_ADDRESS;

    /** The id of the constraint that says where the volume is mounted. */
    public static final String MOUNTS = Resources.MOUNTS;

    /** Compiles a platform. The result depends on nothing but the arguments. */
    public static Desired of(Platform platform, LocalFiles local) {
        Resources resources = new Resources(platform, local);
        List<Script> instances = resources.instances();
        List<Script> scripts = new ArrayList<>(resources.address().stream().toList());
        resources.ipv6Address().ifPresent(scripts::add);
        scripts.addAll(instances);
        List<Script> background = resources.background();
        scripts.addAll(background);
        List<AgentCall> calls =
                platform.applications().stream()
                        .map(each -> new AgentCall(platform, local, each))
                        .toList();
        scripts.addAll(resources.alerts());
        return new Desired(
                platform,
                resources.address().map(Script::compile),
                resources.ipv6Address().map(Script::compile),
                instances.stream().map(Script::compile).map(Instance::of).toList(),
                background.stream().map(Script::compile).map(Background::new).toList(),
                calls.stream().flatMap(each -> each.builds().stream()).toList(),
                calls.stream().flatMap(call -> call.directories().stream()).toList(),
                calls.stream().flatMap(each -> each.release().stream()).toList(),
                calls.stream().flatMap(each -> each.mask().stream()).toList(),
                resources.alerts().stream().map(Script::compile).toList(),
                files(platform, local),
                artifacts(platform, local),
                Requirement.of(platform, local),
                scripts.stream().flatMap(each -> each.commands().stream()).toList(),
                secrets(platform, instances));
    }

    /**
     * Returns a copy with the resources, commands and files of only one application.
     *
     * @param withFile whether it keeps the copies of the platform file
     */
    public Desired only(Application application, boolean withFile) {
        String name = application.name();
        Map<String, Set<Artifact>> copies = new LinkedHashMap<>();
        artifacts.forEach((machine, all) ->
                copies.put(
                        machine,
                        all.stream()
                                .filter(copy ->
                                        copy.source().equals(Artifact.PLATFORM_FILE)
                                                ? withFile
                                                : application
                                                                .program()
                                                                .localPaths()
                                                                .contains(copy.source())
                                                        && copy.reader()
                                                                .equals(
                                                                        application
                                                                                .account()
                                                                                .name()))
                                .collect(Collectors.toCollection(LinkedHashSet::new))));
        return new Desired(
                platform,
                address,
                ipv6Address,
                instances.stream().filter(instance -> instance.application().equals(name)).toList(),
                background.stream()
                        .filter(resource -> resource.application().equals(name))
                        .toList(),
                builds.stream().filter(build -> build.task().application().equals(name)).toList(),
                directories.stream().filter(own -> own.application().equals(name)).toList(),
                releases.stream()
                        .filter(release -> release.task().application().equals(name))
                        .toList(),
                masks,
                alerts,
                files,
                copies,
                requirements,
                commands,
                secrets);
    }

    /**
     * Returns a copy in which some applications keep the former values of secrets that a CIB gives
     * them.
     */
    public Desired keepingSecrets(Element cib, Predicate<String> applications) {
        BiFunction<String, Definition, Definition> kept =
                (application, definition) ->
                        applications.test(application)
                                ? definition.with(
                                        FormerSecrets.of(
                                                cib.childOrEmpty("configuration"), definition.id()))
                                : definition;
        return with(
                instances.stream()
                        .map(each -> Instance.of(kept.apply(each.application(), each.definition())))
                        .toList(),
                background.stream()
                        .map(each ->
                                new Background(kept.apply(each.application(), each.definition())))
                        .toList(),
                releases,
                requirements);
    }

    /** Returns a copy that requires no programs of some machines. */
    public Desired withoutRequirementsOf(List<String> machines) {
        return with(
                instances,
                background,
                releases,
                requirements.stream().filter(each -> !machines.contains(each.machine())).toList());
    }

    /** Returns a copy without the release commands of some applications. */
    public Desired withoutReleaseCommands(Set<String> applications) {
        return with(
                instances,
                background,
                releases.stream()
                        .filter(each -> !applications.contains(each.task().application()))
                        .toList(),
                requirements);
    }

    private Desired with(
            List<Instance> servers,
            List<Background> others,
            List<PlatformOperation.RunRelease> tasks,
            List<Requirement> needs) {
        return new Desired(
                platform,
                address,
                ipv6Address,
                servers,
                others,
                builds,
                directories,
                tasks,
                masks,
                alerts,
                files,
                artifacts,
                needs,
                commands,
                secrets);
    }

    /** Returns a copy of the entry address's definition that keeps it off some machines. */
    public static Definition bannedFrom(Definition address, List<String> machines) {
        return address.with(Resources.addressBan(machines).compile());
    }

    private static Map<String, Map<String, String>> files(Platform platform, LocalFiles local) {
        Entry entry = platform.entry();
        Map<String, Map<String, String>> files = new LinkedHashMap<>();
        for (String machine : platform.nodes()) {
            Map<String, String> own = new LinkedHashMap<>();
            String route =
                    platform.applicationMachines().contains(machine) ? databaseRoute(platform) : "";
            if (entry.balancers().contains(machine)) {
                String text =
                        entry.haproxy()
                                .map(path -> marked(local.text(path)))
                                .orElseGet(() ->
                                        MARKER
                                                + new BalancerText(platform)
                                                        .entry(local.certificate(entry)));
                // The user's file can be an edited copy of the generated one.
                own.put(
                        HAPROXY,
                        route.isEmpty()
                                ? text
                                : withRoute(text, platform.database().orElseThrow()));
                entry.vcl()
                        .ifPresent(path ->
                                own.put(VCL, marked(local.text(path)) + BalancerText.VCL_LISTENER));
            } else if (!route.isEmpty()) {
                own.put(HAPROXY, MARKER + route);
            }
            String valkey = ValkeyRoutes.of(platform, machine);
            if (!valkey.isEmpty()) {
                own.put(HAPROXY, ValkeyRoutes.copied(valkey, own.getOrDefault(HAPROXY, "")));
            }
            files.put(machine, own);
        }
        return files;
    }

    /**
     * Returns the text with the platform's marker. The marker comes last, so that errors have the
     * line numbers of the user's file.
     */
    private static String marked(String text) {
        return text.stripTrailing() + "\n\n" + MARKER;
    }

    /** Appends the route, or puts it in the place of one that was generated with other options. */
    private static String withRoute(String text, Database database) {
        String route = BalancerText.databaseRoute(database);
        return Stream.of(true, false)
                .map(moving -> BalancerText.databaseRoute(database, moving))
                .filter(text::contains)
                .findFirst()
                .map(copied -> text.replace(copied, route))
                .orElse(text + route);
    }

    private static String databaseRoute(Platform platform) {
        return platform.database().map(BalancerText::databaseRoute).orElse("");
    }

    private static Map<String, Set<Artifact>> artifacts(Platform platform, LocalFiles local) {
        Map<String, Set<Artifact>> artifacts = new LinkedHashMap<>();
        for (Application application : platform.applications()) {
            for (String machine : application.on()) {
                Set<Artifact> own = artifacts.computeIfAbsent(machine, _ -> new LinkedHashSet<>());
                application
                        .program()
                        .localPaths()
                        .forEach(path -> own.add(local.artifact(application, path)));
            }
        }
        Optional<Artifact> script =
                platform.entry().moveScript().map(path -> local.artifact(Account.ROOT, path));
        for (String machine : script.isPresent() ? platform.entry().on() : List.<String>of()) {
            artifacts.computeIfAbsent(machine, _ -> new LinkedHashSet<>()).add(script.get());
        }
        for (Artifact certificate : local.certificate(platform.entry()).stream().toList()) {
            for (String machine : platform.entry().balancers()) {
                artifacts.computeIfAbsent(machine, _ -> new LinkedHashSet<>()).add(certificate);
            }
        }
        // Any node may have to back it up, or to send it to the other site.
        for (String machine : platform.keepsFile() ? platform.nodes() : List.<String>of()) {
            artifacts
                    .computeIfAbsent(machine, _ -> new LinkedHashSet<>())
                    .add(local.artifact(Account.ROOT, Artifact.PLATFORM_FILE));
        }
        return artifacts;
    }

    private static Set<String> secrets(Platform platform, List<Script> instances) {
        Set<String> secrets = new TreeSet<>();
        platform.database()
                .ifPresent(database -> {
                    secrets.add(database.secret());
                    platform.otherDatabases().forEach(name -> secrets.add(database.secret(name)));
                });
        instances.forEach(each -> secrets.addAll(SecretReferences.in(each.commands().toString())));
        platform.valkeys().forEach(valkey -> secrets.remove(valkey.secret()));
        return secrets;
    }

    /** Returns the secrets that each site has for itself: those of Valkey and of the provider. */
    public Set<String> siteSecrets() {
        Set<String> names = new TreeSet<>();
        platform.entry().move().map(SecretReferences::in).ifPresent(names::addAll);
        platform.valkeys().forEach(valkey -> names.add(valkey.secret()));
        return names;
    }

    /**
     * Returns the secrets that a standby site copies: the {@link #secrets}, and those of the
     * backups, the alerts and the DNS.
     */
    public Set<String> sharedSecrets() {
        Set<String> names = new TreeSet<>(secrets);
        names.addAll(SecretReferences.in(platform.alerts().webhooks().toString()));
        platform.alerts().relay().password().map(SecretReferences::in).ifPresent(names::addAll);
        platform.alerts().heartbeat().ifPresent(url -> names.addAll(SecretReferences.in(url)));
        platform.backups().flatMap(Backups::credentials).ifPresent(names::add);
        platform.link().map(link -> link.options().get("dns-secret")).ifPresent(names::add);
        return names;
    }

    /**
     * Returns the sections that an application machine's haproxy.cfg ends with, or an empty text.
     */
    public String databaseRoute() {
        return databaseRoute(platform);
    }

    /**
     * Returns a generated haproxy.cfg that also has the frontend to which a VCL program sends its
     * requests. Any other text is returned unchanged.
     */
    public String withOrigin(String haproxy) {
        String entry = "\nfrontend entry\n";
        return platform.entry().haproxy().isPresent() || platform.entry().vcl().isPresent()
                ? haproxy
                : haproxy.replace(entry, new BalancerText(platform).origin() + entry);
    }

    /**
     * Returns the section of a machine's haproxy.cfg that keeps the access log, or an empty text.
     */
    public String accessRing(String machine) {
        return file(machine, HAPROXY).contains(BalancerText.ACCESS_RING)
                ? BalancerText.ACCESS_RING
                : "";
    }

    /**
     * Returns the directory in which each node keeps the platform file and its local files, or an
     * empty text if the nodes keep none.
     */
    public String sourceDirectory() {
        return artifacts.values().stream()
                .flatMap(Set::stream)
                .filter(each -> each.source().equals(Artifact.PLATFORM_FILE))
                .map(Artifact::directory)
                .findFirst()
                .orElse("");
    }

    /** Returns the path of a certificate that the administrator keeps on each balancer. */
    public Optional<String> installedCertificate() {
        return platform.entry()
                .certificate()
                .filter(path ->
                        artifacts.values().stream()
                                .flatMap(Set::stream)
                                .noneMatch(copy -> copy.source().equals(path)));
    }

    /** Returns the ids of the applications' resources. */
    public List<String> resources() {
        return Stream.concat(
                        instances.stream().map(Instance::id),
                        background.stream().map(Background::id))
                .toList();
    }

    /** Returns the directory that the balancers must be able to write to, if there is one. */
    public Optional<String> acmeDirectory() {
        return platform.entry()
                .tls()
                .filter(Entry.Acme.class::isInstance)
                .map(_ -> BalancerText.ACME_DIRECTORY);
    }

    /** Returns the constraint that mounts the volume on some machines. */
    public static Definition mounts(List<String> machines) {
        return Resources.mounts(machines).compile();
    }

    /** Returns a machine's text of a file, which is empty if it needs none. */
    public String file(String machine, String name) {
        return files.getOrDefault(machine, Map.of()).getOrDefault(name, "");
    }

    /** Returns the accounts that Aplomb creates on a machine. */
    public List<Account> accounts(String machine) {
        return platform.applications().stream()
                .filter(each -> each.on().contains(machine))
                .map(Application::account)
                .filter(each -> each.id().isPresent())
                .toList();
    }

    /** Returns whether the nodes need the sign {@link Requirement#DAEMON}. */
    public boolean needsCurrentDaemon() {
        return requirements.stream().anyMatch(Requirement::needsCurrentDaemon)
                || !builds.isEmpty()
                || Stream.of(address, instances, background, releases, alerts)
                        .map(Object::toString)
                        .anyMatch(SecretReferences::hasEncoded);
    }

    /** Returns the signs of the daemon, requirements, accounts and artifacts of a machine. */
    public List<String> signs(String machine) {
        return Stream.of(
                        requirements.stream()
                                .filter(each -> each.machine().equals(machine))
                                .flatMap(each -> each.anyOf().stream()),
                        Stream.of(Requirement.DAEMON),
                        accounts(machine).stream().map(Requirement::sign),
                        builds.stream().map(Build::sign),
                        artifacts.getOrDefault(machine, Set.of()).stream().map(Artifact::path))
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** Returns the URL of an application's first page, with the name that clients use, if any. */
    public URI publicUrl(Application application) {
        URI url = url(application.routing().path() + "/");
        Optional<String> host = application.routing().host();
        if (platform.entry().tls().orElse(null) instanceof Entry.Acme acme) {
            return URI.create(
                    "https://" + host.orElse(acme.domains().getFirst()) + url.getRawPath());
        }
        return host.map(name ->
                        URI.create(url.toString().replaceFirst(Pattern.quote(url.getHost()), name)))
                .orElse(url);
    }

    /** Returns the URL of a path at the entry's address. */
    public URI url(String path) {
        Entry entry = platform.entry();
        String host =
                entry.address().v6() ? "[" + entry.address() + "]" : entry.address().toString();
        int port = platform.applications().getFirst().port();
        String authority = entry.balanced() || port == Entry.HTTP_PORT ? host : host + ":" + port;
        return URI.create((entry.tls().isPresent() ? "https://" : "http://") + authority + path);
    }
}
