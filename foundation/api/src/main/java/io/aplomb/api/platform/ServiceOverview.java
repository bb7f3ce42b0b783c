package io.aplomb.api.platform;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Immutable description of what a platform file's cluster must serve, with the faults that its
 * leader has measured.
 *
 * @param balancers the machines on which a load balancer must run
 * @param maintainedMachine the machine whose turn it is in {@code aplomb maintain}, or empty
 * @param excluded the machines that are out of service because of the network, with the reasons
 * @param entryFaults the machines whose entry the others find not to serve, with the reasons
 * @param addresses the entry's IP addresses, by the resource that holds each
 * @param lastRebuild null unless the platform has been built from its backups
 */
public record ServiceOverview(
        List<ServedApplication> applications,
        List<String> balancers,
        String maintainedMachine,
        List<MeasuredFault> faults,
        Map<String, String> excluded,
        Map<String, String> entryFaults,
        Map<String, String> addresses,
        @Nullable LastRebuild lastRebuild) {
    /** Copies the lists. */
    public ServiceOverview {
        applications = List.copyOf(applications);
        balancers = List.copyOf(balancers);
        faults = List.copyOf(faults);
        excluded = Map.copyOf(excluded);
        entryFaults = Map.copyOf(entryFaults);
        addresses = Map.copyOf(Objects.requireNonNullElse(addresses, Map.of()));
    }

    /** Returns a copy with other faults. */
    public ServiceOverview withFaults(List<MeasuredFault> changed) {
        return new ServiceOverview(
                applications,
                balancers,
                maintainedMachine,
                changed,
                excluded,
                entryFaults,
                addresses,
                lastRebuild);
    }

    /** Returns a copy with other excluded machines. */
    public ServiceOverview withExcluded(Map<String, String> changed) {
        return new ServiceOverview(
                applications,
                balancers,
                maintainedMachine,
                faults,
                changed,
                entryFaults,
                addresses,
                lastRebuild);
    }

    /**
     * A build of the whole platform from its backups.
     *
     * @param endMs milliseconds since the epoch
     * @param sizeBytes the size of the backups' data
     * @param inLab whether it was part of a rehearsal, on another computer
     */
    public record LastRebuild(long endMs, long durationMs, long sizeBytes, boolean inLab) {}

    /**
     * An application.
     *
     * @param released whether its first deployment has been completed
     * @param maintenance whether the balancers show its maintenance page
     * @param database the name of its database, or empty
     * @param instances its instances, without the servers of its static files
     * @param workers its workers and jobs
     * @param formerSecrets the secrets of which it still has a former value
     */
    public record ServedApplication(
            String name,
            boolean released,
            boolean maintenance,
            String database,
            List<ServedInstance> instances,
            List<ServedWorker> workers,
            List<String> formerSecrets) {
        /** Copies the lists. An older version sends no former secrets. */
        public ServedApplication {
            instances = List.copyOf(instances);
            workers = List.copyOf(workers);
            formerSecrets = List.copyOf(Objects.requireNonNullElse(formerSecrets, List.of()));
        }

        /** Returns whether a backend has one of the instances, whatever the backend's name is. */
        public boolean isServedBy(ProxyStatus.BackendStatus backend) {
            return backend.servers().stream()
                    .anyMatch(server ->
                            instances.stream().anyMatch(instance -> instance.isBehind(server)));
        }
    }

    /**
     * A worker or a job of an application.
     *
     * @param machine empty if it moves between machines
     * @param lastRunFailed false unless it is a job
     * @param lastingFailure how a job keeps failing, or empty
     */
    public record ServedWorker(
            String resource,
            String machine,
            boolean isJob,
            boolean lastRunFailed,
            String lastingFailure) {
        /** An older version sends no lasting failure. */
        public ServedWorker {
            lastingFailure = Objects.requireNonNullElse(lastingFailure, "");
        }
    }

    /**
     * An instance of an application.
     *
     * @param machine empty if the instance moves between machines
     * @param address the address and the port, as a balancer shows them
     */
    public record ServedInstance(String resource, String machine, String address) {
        /**
         * Returns the name that identifies an instance's server if that has another address, or one
         * that changes.
         */
        public static String serverName(String resource, int port) {
            return resource + ":" + port;
        }

        /**
         * Returns whether a balancer's server has the instance's address or its {@link
         * #serverName}.
         */
        public boolean isBehind(ProxyStatus.ServerStatus server) {
            return server.address().equals(address)
                    || (server.name().startsWith(resource + ":")
                            && address.endsWith(server.name().substring(resource.length())));
        }
    }

    /**
     * A fault that several consecutive measurements have shown.
     *
     * @param subject the application or the replica set
     * @param detail the cause, or empty
     */
    public record MeasuredFault(FaultKind kind, String subject, String detail) {}

    /** The kinds of measured fault. */
    public enum FaultKind {
        /** Many requests of an application get a status from 500, or no response. */
        REQUESTS,
        /** An application cannot log in to the primary. */
        CONNECTIONS,
        /** An application cannot commit on the primary. */
        WRITES,
        /** A page of an application that has worked now always fails. The detail names it. */
        PAGE,
        /** Pages of an application that were prompt succeed only after seconds. */
        SLOWNESS
    }
}
