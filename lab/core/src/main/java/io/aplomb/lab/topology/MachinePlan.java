package io.aplomb.lab.topology;

import io.aplomb.base.net.IpAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The definition of a lab machine.
 *
 * @param about a description of its role; may be empty
 * @param addresses its addresses by network name
 * @param aplombAs additional command names under which Aplomb is installed, such as {@code haproxy}
 * @param services its services in start order
 * @param boots whether it boots with the lab; otherwise it stays off until it is started
 */
public record MachinePlan(
        String name,
        String about,
        Map<String, IpAddress> addresses,
        List<PlacedFile> files,
        List<String> aplombAs,
        List<ServicePlan> services,
        List<PublishedPort> published,
        boolean boots) {

    public MachinePlan {
        addresses = new LinkedHashMap<>(addresses);
        files = List.copyOf(files);
        aplombAs = List.copyOf(aplombAs);
        services = List.copyOf(services);
        published = List.copyOf(published);
    }

    /** Returns a plan with only addresses and services. */
    public static MachinePlan of(
            String name, Map<String, IpAddress> addresses, ServicePlan... services) {
        return new MachinePlan(
                name, "", addresses, List.of(), List.of(), List.of(services), List.of(), true);
    }

    /** Returns a copy with only the matching services. */
    public MachinePlan withServices(Predicate<ServicePlan> filter) {
        return new MachinePlan(
                name,
                about,
                addresses,
                files,
                aplombAs,
                services.stream().filter(filter).toList(),
                published,
                boots);
    }

    /**
     * A listening address and port.
     *
     * @param address empty for the machine's first address
     */
    public record Endpoint(Optional<IpAddress> address, int port) {

        @Override
        public String toString() {
            return address.map(known -> known + ":" + port).orElse(Integer.toString(port));
        }
    }

    /**
     * The definition of a service.
     *
     * @param command the command for {@code sh -c}
     * @param once whether it runs to completion before the next service starts
     * @param ready the endpoint that accepts connections once it is ready; empty if it is ready as
     *     soon as it runs
     * @param runs the kinds of lab in which it runs
     */
    public record ServicePlan(
            String name, String command, boolean once, Optional<Endpoint> ready, Runs runs) {

        /** Creates a service that runs in every kind of lab. */
        public ServicePlan(String name, String command, boolean once, Optional<Endpoint> ready) {
            this(name, command, once, ready, Runs.EVERYWHERE);
        }
    }

    /** The kinds of lab in which a service runs. */
    public enum Runs {
        /** All labs. */
        EVERYWHERE,
        /** Only labs with real networks; other labs report the service as left out. */
        ON_NETWORKS,
        /** Only loopback labs, as a substitute for another service. */
        ON_LOOPBACK
    }

    /**
     * A port on the host's 127.0.0.1 that is forwarded into the lab.
     *
     * @param target the destination, as seen from this machine
     * @param tls whether browsers must use HTTPS
     */
    public record PublishedPort(int port, Endpoint target, boolean tls) {}

    /**
     * A file to install on the machine.
     *
     * @param path its path on the machine
     */
    public record PlacedFile(String path, FileSource source) {}
}
