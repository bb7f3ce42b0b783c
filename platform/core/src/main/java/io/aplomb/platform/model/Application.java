package io.aplomb.platform.model;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An HTTP application.
 *
 * @param spare those of its machines that get requests only while all others are down
 * @param databases its databases, whose owner has the name of the first; empty if the platform has
 *     none, and for a service
 * @param port the port of the first instance on each machine; the others use the next ones
 * @param instances the number of instances on each machine
 * @param single whether the cluster runs only one instance, on any of its machines
 * @param startTimeoutS the time in which a new instance must pass its health check
 * @param stopTimeoutS the time between the signal that stops an instance and SIGKILL
 */
public record Application(
        String name,
        List<String> on,
        List<String> spare,
        Program program,
        Account account,
        List<String> databases,
        int port,
        int instances,
        boolean single,
        List<TcpPort> tcp,
        Routing routing,
        int startTimeoutS,
        int stopTimeoutS,
        Deployment deployment) {
    /** Copies the lists. */
    public Application {
        on = List.copyOf(on);
        spare = List.copyOf(spare);
        tcp = List.copyOf(tcp);
        databases = List.copyOf(databases);
    }

    /** A port of the entry whose connections are forwarded to a port of the instances. */
    public record TcpPort(int entryPort, int instancePort) {}

    /**
     * The requests that an application receives, and how its servers are checked.
     *
     * @param hosts their host names, which can begin with {@code *.}; empty for all names
     * @param path the prefix of their paths, without a final slash; empty for all paths
     * @param sessionCookie the cookie by which a client stays with one server
     * @param eject whether the balancers eject a server that fails requests
     * @param compareErrors whether a rollout compares the errors of the two versions
     */
    public record Routing(
            List<String> hosts,
            String path,
            HealthCheck health,
            Optional<String> sessionCookie,
            boolean eject,
            boolean compareErrors,
            RequestPolicy policy) {
        /** Returns whether a host name stands for all names below a domain. */
        public static boolean isWildcard(String host) {
            return host.startsWith("*");
        }

        /**
         * Returns the host name for Aplomb's own requests: the first that is not a wildcard, or
         * else {@code www} in the first domain.
         */
        public Optional<String> host() {
            return hosts.stream()
                    .min(Comparator.comparing(Routing::isWildcard))
                    .map(name -> name.replace("*", "www"));
        }

        /** Returns the host names that are served, followed by those that are redirected. */
        public List<String> allHosts() {
            return Stream.concat(hosts.stream(), policy.redirectedHosts().stream()).toList();
        }

        private Routing withHealthPage(String page) {
            HealthCheck check = new HealthCheck(page, health.port(), health.intervalS());
            return new Routing(hosts, path, check, sessionCookie, eject, compareErrors, policy);
        }

        /** Returns whether a name, or every name of a wildcard, is served or redirected. */
        public boolean answers(String host) {
            String name = host.toLowerCase(Locale.ROOT);
            return hosts.isEmpty()
                    || allHosts().stream()
                            .map(own -> own.toLowerCase(Locale.ROOT))
                            .anyMatch(own ->
                                    isWildcard(own)
                                            ? name.endsWith(own.substring(1))
                                            : name.equals(own));
        }
    }

    /**
     * The health check of an application's servers.
     *
     * @param path the page that has a status from 200 to 399 on a healthy server
     * @param port empty for the port of the requests
     * @param intervalS the time between two checks of a healthy server
     */
    public record HealthCheck(String path, Optional<Integer> port, int intervalS) {}

    /** Returns its first database, which has the name of the owner. */
    public Optional<String> database() {
        return databases.stream().findFirst();
    }

    /** Returns its databases other than the first. */
    public List<String> furtherDatabases() {
        return databases.stream().skip(1).toList();
    }

    /** Returns the variable with the URL of one of those, as Ruby on Rails names it. */
    public String urlVariable(String database) {
        return database.replaceFirst("^" + databases.getFirst() + "_(?=[a-z])", "")
                        .toUpperCase(Locale.ROOT)
                + "_DATABASE_URL";
    }

    /** Returns the ports of the instances on one machine. */
    public List<Integer> ports() {
        return IntStream.range(port, port + instances).boxed().toList();
    }

    /** Returns those ports, and those of its health check, its TCP services and its file server. */
    public List<Integer> allPorts() {
        return Stream.of(
                        ports().stream(),
                        routing.health().port().stream(),
                        tcp.stream().map(TcpPort::instancePort).distinct(),
                        deployment.staticFiles().map(Deployment.StaticFiles::port).stream())
                .flatMap(ports -> ports)
                .toList();
    }

    /** Returns a copy that runs on other machines, none of which is spare. */
    public Application movedTo(List<String> machines) {
        return copy(machines, List.of(), deployment);
    }

    /** Returns a copy with the program of an earlier release, on the present machines and ports. */
    public Application returnedTo(Application earlier) {
        return new Application(
                name,
                on,
                spare,
                earlier.program,
                account,
                databases,
                port,
                instances,
                single,
                tcp,
                routing.withHealthPage(earlier.routing.health().path()),
                earlier.startTimeoutS,
                earlier.stopTimeoutS,
                deployment.returnedTo(earlier.deployment));
    }

    /**
     * Returns whether a return to another version would leave its commands and variables as they
     * are.
     */
    public boolean hasProgramOf(Application other) {
        return returnedTo(other).equals(returnedTo(this));
    }

    /** Returns a copy without limits. */
    Application unlimited() {
        return copy(on, spare, deployment.unlimited());
    }

    private Application copy(List<String> machines, List<String> spares, Deployment parts) {
        return new Application(
                name,
                machines,
                spares,
                program,
                account,
                databases,
                port,
                instances,
                single,
                tcp,
                routing,
                startTimeoutS,
                stopTimeoutS,
                parts);
    }
}
