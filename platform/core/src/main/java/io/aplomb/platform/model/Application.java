package io.aplomb.platform.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An HTTP application.
 *
 * @param spare those of its machines that get requests only while all others are down
 * @param database the database that it uses; empty if the platform has none, and for a service
 * @param port the port of the first instance on each machine; the others use the next ones
 * @param instances the number of instances on each machine
 * @param startTimeoutS the time in which a new instance must pass its health check
 */
public record Application(
        String name,
        List<String> on,
        List<String> spare,
        Program program,
        Account account,
        Optional<String> database,
        int port,
        int instances,
        Routing routing,
        int startTimeoutS,
        Deployment deployment) {
    /** Copies the lists. */
    public Application {
        on = List.copyOf(on);
        spare = List.copyOf(spare);
    }

    /**
     * The requests that an application receives, and how its servers are checked.
     *
     * @param path the prefix of their paths, without a final slash; empty for all paths
     * @param health the path that answers with a status from 200 to 399 on a healthy server
     * @param sessionCookie the cookie by which a client stays with one server
     */
    public record Routing(
            Optional<String> host, String path, String health, Optional<String> sessionCookie) {}

    /** Returns the ports of the instances on one machine. */
    public List<Integer> ports() {
        return IntStream.range(port, port + instances).boxed().toList();
    }

    /** Returns those ports, and that of its file server. */
    public List<Integer> allPorts() {
        return Stream.concat(
                        ports().stream(),
                        deployment.staticFiles().map(Deployment.StaticFiles::port).stream())
                .toList();
    }

    /** Returns a copy that runs on other machines, none of which is spare. */
    public Application movedTo(List<String> machines) {
        return copy(machines, List.of(), deployment);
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
                database,
                port,
                instances,
                routing,
                startTimeoutS,
                parts);
    }
}
