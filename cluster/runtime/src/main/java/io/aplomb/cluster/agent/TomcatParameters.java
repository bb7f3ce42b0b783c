package io.aplomb.cluster.agent;

import io.aplomb.base.ShellQuoting;
import io.aplomb.base.ShellTokenizer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Parsed parameters of {@code aplomb:Tomcat}. Immutable.
 *
 * @param home CATALINA_HOME, which instances share
 * @param base CATALINA_BASE, which belongs to this instance
 * @param address the listen address
 * @param war the application as an archive or a directory, or empty to deploy those in {@code
 *     base/webapps}
 * @param allowLinking whether Tomcat follows the symbolic links in that directory
 * @param context the context path of that application, or empty for the root context
 * @param health the path of the health check
 * @param javaOptions the JVM options
 */
record TomcatParameters(
        Path home,
        Path base,
        Listener address,
        Optional<Path> war,
        boolean allowLinking,
        String context,
        String health,
        List<String> javaOptions) {

    private static final String ALL_ADDRESSES = "0.0.0.0";

    /** The expression for the proxies whose forwarding headers Tomcat believes. */
    private static final String PRIVATE_ADDRESSES =
            "(10|127|169[.]254|192[.]168|172[.](1[6-9]|2[0-9]|3[01])|100[.](6[4-9]|[7-9][0-9]|1[01][0-9]|12[0-7]))[.].*|0:0:0:0:0:0:0:1|::1|(f[cd][0-9a-f]|fe[89ab])[0-9a-f]:.*";

    /** Listen address and port. */
    record Listener(String address, int port) {

        /** Returns an address at which this machine can reach the listener. */
        String reachable() {
            return address.equals(ALL_ADDRESSES) ? "127.0.0.1" : address;
        }
    }

    TomcatParameters {
        javaOptions = List.copyOf(javaOptions);
    }

    static TomcatParameters of(AgentPaths paths, AgentCall call) throws InvalidParameterException {
        Path home =
                path(call, "home")
                        .orElseThrow(
                                () -> new InvalidParameterException("parameter home is missing"));
        Path defaultBase =
                paths.state().resolve("tomcat").resolve(call.resource().replace(':', '-'));
        Listener listener =
                new Listener(
                        call.parameter("address", ALL_ADDRESSES),
                        ProcessParameters.port("port", call.parameter("port", "8080")));
        List<String> options = new ArrayList<>();
        options.add("-Daplomb.address=" + listener.address());
        options.add("-Daplomb.port=" + listener.port());
        options.add("-Daplomb.proxies=" + PRIVATE_ADDRESSES);
        options.add("-DjvmRoute=" + call.parameter("route", call.resource()));
        options.addAll(ShellTokenizer.of(call.parameter("java_opts", "")));
        return new TomcatParameters(
                home,
                path(call, "base").orElse(defaultBase),
                listener,
                path(call, "war"),
                call.parameter("allow_linking", "false").equals("true"),
                call.parameter("context", "").replaceAll("^/+|/+$", ""),
                health(call),
                options);
    }

    private static Optional<Path> path(AgentCall call, String name)
            throws InvalidParameterException {
        Optional<Path> path = call.parameter(name).map(Path::of);
        if (path.isPresent() && !path.get().isAbsolute()) {
            throw new InvalidParameterException(
                    name + ": " + path.get() + " is not an absolute path");
        }
        return path;
    }

    private static String health(AgentCall call) throws InvalidParameterException {
        String path = call.parameter("health", "/");
        if (!path.startsWith("/") || path.chars().anyMatch(c -> c <= ' ')) {
            throw new InvalidParameterException(
                    "health: " + path + " is not a path such as /health");
        }
        return path;
    }

    /** Returns the parameters that run {@code catalina.sh} as a foreground program. */
    ProcessParameters process(AgentCall call) throws InvalidParameterException {
        TreeMap<String, String> environment = new TreeMap<>();
        environment.put("JAVA_HOME", call.parameter("java_home", System.getProperty("java.home")));
        environment.put("CATALINA_HOME", home.toString());
        environment.put("CATALINA_BASE", base.toString());
        // The script passes this through the shell's eval, so each option is quoted.
        environment.put("CATALINA_OPTS", ShellQuoting.line(javaOptions));
        environment.putAll(ProcessParameters.environment(call.parameter("environment", "")));
        return new ProcessParameters(
                List.of(home.resolve("bin/catalina.sh").toString(), "run"),
                List.of(),
                ProcessParameters.user(call),
                call.parameter("group", ""),
                "/",
                environment,
                call.parameter("log", ""),
                "");
    }
}
