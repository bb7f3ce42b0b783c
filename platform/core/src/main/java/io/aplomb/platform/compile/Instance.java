package io.aplomb.platform.compile;

import io.aplomb.api.platform.ServiceOverview.ServedInstance;
import io.aplomb.base.ShellQuoting;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.model.Element;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One process of an application. Its resource carries these values as meta attributes, so the
 * cluster's configuration is enough to drain, check or restore an earlier version.
 *
 * @param machine empty if it is single, or moves with the entry address
 * @param health the address at which it gets requests, with the path of its health check. A single
 *     instance has the loopback address, at which its machine checks it
 */
public record Instance(
        Definition definition, String application, String machine, URI health, int startTimeoutS) {
    /**
     * The time for the health page of a single instance, whose requests no other could take. A
     * check must end within the 10 s of a call between two machines.
     */
    public static final int SINGLE_CHECK_S = 7;

    static final String APPLICATION = FormerSecrets.APPLICATION;
    static final String DATABASE = "platform-database";
    static final String HOST = "platform-host";
    static final String MACHINE = "platform-machine";
    static final String HEALTH = "platform-health";
    static final String HEALTH_PORT = "platform-health-port";
    static final String SCHEME = "platform-scheme";
    static final String START_TIMEOUT = "platform-start-timeout";
    static final String TIMEOUT = "platform-timeout";

    /** Returns the instances that a CIB has, in its order. */
    public static List<Instance> all(Element cib) {
        return Definition.members(cib)
                .filter(each ->
                        each.is("primitive") && Definition.metaAttributes(each).containsKey(HEALTH))
                .flatMap(each -> Definition.find(cib, each.id()).stream())
                .map(Instance::of)
                .toList();
    }

    /** Returns those of one application. */
    public static List<Instance> of(Element cib, String application) {
        return all(cib).stream().filter(each -> each.application.equals(application)).toList();
    }

    /** Returns the instance that a definition describes. */
    public static Instance of(Definition definition) {
        Map<String, String> meta = Definition.metaAttributes(definition.main());
        return new Instance(
                definition,
                meta.getOrDefault(APPLICATION, ""),
                meta.getOrDefault(MACHINE, ""),
                URI.create(meta.getOrDefault(HEALTH, "")),
                Integer.parseInt(meta.getOrDefault(START_TIMEOUT, "0")));
    }

    static String singleId(String application) {
        return application + "-single";
    }

    /** Returns whether it is its application's only instance, which the balancers follow. */
    public boolean isSingle() {
        return machine.isEmpty() && id().equals(singleId(application));
    }

    /** Returns it as the status describes it. */
    public ServedInstance served() {
        boolean confined = isSingle() && definition.machines().size() == 1;
        return new ServedInstance(
                id(), confined ? definition.machines().getFirst() : machine, health.getAuthority());
    }

    /** Returns the name of its resource. */
    public String id() {
        return definition.id();
    }

    /** Returns the name of its database, or empty if its definition names none. */
    public Optional<String> database() {
        return Optional.ofNullable(Definition.metaAttributes(definition.main()).get(DATABASE));
    }

    /** Returns whether it serves the static files, and not the application itself. */
    public boolean isFileServer() {
        return health.getPath().equals(FileServerText.HEALTH);
    }

    /** Returns the directory of its files, or an empty text if it has none. */
    public String release() {
        Map<String, String> parameters = definition.parameters();
        return parameters.getOrDefault("directory", parameters.getOrDefault("war", ""));
    }

    /** Returns whether another instance runs the same files in the same way, on any machine. */
    public boolean hasReleaseOf(Instance other) {
        return application.equals(other.application)
                && isFileServer() == other.isFileServer()
                && (isFileServer()
                        ? release().equals(other.release())
                        : portableParameters().equals(other.portableParameters()));
    }

    /** Leaves out what depends on the machine, and on the other applications. */
    private Map<String, String> portableParameters() {
        Map<String, String> parameters = new HashMap<>(definition.parameters());
        parameters.remove("denied_ports");
        parameters.remove(Destinations.PARAMETER);
        parameters.replaceAll((_, value) -> value.replace(health.getHost(), ""));
        return parameters;
    }

    /** Returns the directory into which Tomcat unpacks an archive that it is given. */
    public Optional<String> unpackedByTomcat() {
        Map<String, String> parameters = definition.parameters();
        String name = parameters.getOrDefault("context", "/ROOT").substring(1).replace('/', '#');
        return Optional.ofNullable(parameters.get("base"))
                .filter(_ -> parameters.containsKey("war"))
                .map(base -> base + "/webapps/" + name);
    }

    /** Returns whether it runs an image. */
    public boolean isContainer() {
        return ContainerText.isContainer(definition.parameters().getOrDefault("command", ""));
    }

    /** Returns the shell command that runs a program in its place, in a container if it has one. */
    public String commandFor(List<String> arguments) {
        return isContainer()
                ? ContainerText.run(arguments)
                : "exec " + ShellQuoting.line(arguments) + ";";
    }

    /**
     * Returns the instance as it replaces an installed one. A file server then also serves the
     * previous release, unless that belongs to another account.
     */
    public Instance replacing(Instance installed) {
        Map<String, String> own = definition.parameters();
        Map<String, String> former = installed.definition.parameters();
        if (!isFileServer() || !Objects.equals(own.get("user"), former.get("user"))) {
            return this;
        }
        String key = "environment";
        return of(
                definition.withParameters(
                        Map.of(
                                key,
                                FileServerText.withPrevious(
                                        own.getOrDefault(key, ""), former.getOrDefault(key, "")))));
    }

    /** Returns the seconds for which the balancers wait for it, and at least their default. */
    public int timeoutS() {
        String timeoutS = Definition.metaAttributes(definition.main()).get(TIMEOUT);
        return timeoutS == null ? BalancerText.DEFAULT_TIMEOUT_S : Integer.parseInt(timeoutS);
    }

    /** Returns the Host header of its health check. */
    public String host() {
        return Definition.metaAttributes(definition.main()).getOrDefault(HOST, "localhost");
    }

    /** Returns whether the health check of another instance requests the same page. */
    public boolean hasCheckOf(Instance other) {
        return target(health).equals(target(other.health)) && host().equals(other.host());
    }

    /** Returns whether its clients use HTTPS. */
    public boolean isBehindTls() {
        return "https".equals(Definition.metaAttributes(definition.main()).get(SCHEME));
    }

    /** Returns the URL of its health check. */
    public URI checkUrl() {
        String port = Definition.metaAttributes(definition.main()).get(HEALTH_PORT);
        return port == null
                ? health
                : URI.create("http://" + health.getHost() + ":" + port + target(health));
    }

    /** Returns the path and the query of a URL, as a request has them. */
    public static String target(URI url) {
        return url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
    }

    /**
     * Returns the header fields of a health check, which are those that the entry gives a request.
     */
    public static Map<String, String> checkFields(String host, String scheme) {
        return new TreeMap<>(
                Map.of(
                        "Host",
                        host,
                        "X-Forwarded-For",
                        "127.0.0.1",
                        "X-Forwarded-Host",
                        host,
                        "X-Forwarded-Proto",
                        scheme));
    }

    /** Returns the port on which it listens. */
    public int port() {
        return health.getPort();
    }
}
