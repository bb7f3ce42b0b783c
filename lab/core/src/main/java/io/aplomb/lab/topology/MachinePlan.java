package io.aplomb.lab.topology;

import io.aplomb.base.net.IpAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A machine of a lab, before it is there.
 *
 * @param about its role, for people; may be empty
 * @param addresses by the name of the network
 * @param aplombAs further names under which the machine has this program, as {@code haproxy}
 * @param services in the order of their start
 */
public record MachinePlan(
        String name,
        String about,
        Map<String, IpAddress> addresses,
        List<PlacedFile> files,
        List<String> aplombAs,
        List<ServicePlan> services,
        List<PublishedPort> published) {

    /** Copies what it is given, in its order. */
    public MachinePlan {
        addresses = new LinkedHashMap<>(addresses);
        files = List.copyOf(files);
        aplombAs = List.copyOf(aplombAs);
        services = List.copyOf(services);
        published = List.copyOf(published);
    }

    /** One that has addresses and services, and nothing else. */
    public static MachinePlan of(
            String name, Map<String, IpAddress> addresses, ServicePlan... services) {
        return new MachinePlan(
                name, "", addresses, List.of(), List.of(), List.of(services), List.of());
    }

    /** The same with those services only. */
    public MachinePlan withServices(Predicate<ServicePlan> wanted) {
        return new MachinePlan(
                name,
                about,
                addresses,
                files,
                aplombAs,
                services.stream().filter(wanted).toList(),
                published);
    }

    /**
     * Where something listens.
     *
     * @param address empty for the machine's own first one
     */
    public record Endpoint(Optional<IpAddress> address, int port) {

        @Override
        public String toString() {
            return address.map(known -> known + ":" + port).orElse(Integer.toString(port));
        }
    }

    /**
     * A program that runs on the machine.
     *
     * @param command for {@code sh -c}
     * @param once it does its work and ends, before the next one starts
     * @param ready what answers when it is ready; empty when it is as soon as it runs
     * @param runs in which labs
     */
    public record ServicePlan(
            String name, String command, boolean once, Optional<Endpoint> ready, Runs runs) {

        /** One of every lab. */
        public ServicePlan(String name, String command, boolean once, Optional<Endpoint> ready) {
            this(name, command, once, ready, Runs.EVERYWHERE);
        }
    }

    /** In which labs a service runs. */
    public enum Runs {
        /** In all. */
        EVERYWHERE,
        /** Where machines have networks of their own; left out, and told, elsewhere. */
        ON_NETWORKS,
        /** Where they are on loopback addresses: in the place of another one. */
        ON_LOOPBACK
    }

    /**
     * A port of 127.0.0.1 behind which the lab is reached from outside.
     *
     * @param target as this machine reaches it
     * @param tls for browsers
     */
    public record PublishedPort(int port, Endpoint target, boolean tls) {}

    /**
     * A file that the machine has.
     *
     * @param path on the machine
     */
    public record PlacedFile(String path, FileSource source) {}
}
