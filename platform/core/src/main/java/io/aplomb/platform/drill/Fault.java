package io.aplomb.platform.drill;

import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.model.Valkey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * One event of a drill.
 *
 * @param subject the instance, the Valkey set, the machine or its role; empty where the cluster's
 *     state decides
 */
public record Fault(Kind kind, String subject) {
    /** The subject of the second event of the kind {@link Kind#SITE}. */
    public static final String FAILBACK = "failback";

    /** The subject that stands for the load balancer that has the entry address. */
    public static final String ACTIVE_BALANCER = "the balancer";

    /** The subject that stands for the database's primary, or for its machine. */
    public static final String PRIMARY = "the primary";

    /** The subject that stands for the machine of a replica of the database. */
    public static final String REPLICA = "the replica";

    /** The subject that stands for a load balancer that does not have the entry address. */
    public static final String STANDBY_BALANCER = "the standby balancer";

    /** The name with which users select all lasting kinds. */
    public static final String LASTING = "lasting";

    /** The kinds of events, in the order in which a drill causes them. */
    public enum Kind {
        /** The database's primary moves, as before a maintenance. */
        SWITCHOVER,
        /** The entry address moves, as before a maintenance. */
        ADDRESS,
        /** An instance is killed. */
        APPLICATION,
        /** The load balancer that has the entry address is killed. */
        BALANCER,
        /** The database's primary is killed. */
        DATABASE,
        /** The primary, the balancer that has the address, or an instance is suspended. */
        HANG,
        /** A machine is disconnected. Only a lab can do this. */
        NETWORK,
        /** Writes to a machine's disk take seconds. Only a lab with disks can do this. */
        SLOW_DISK,
        /** A machine's disk is full. Only a lab with disks can do this. */
        FULL_DISK,
        /**
         * The machines of the primary and of a replica are separated. The subject is the leader.
         */
        SEPARATION,
        /** See {@link Injection.Kind#CLOSED_PORT}. */
        CLOSED_PORT,
        /** See {@link Injection.Kind#LARGE_PACKETS}. */
        LARGE_PACKETS,
        /** See {@link Injection.Kind#PACKET_LOSS}. */
        PACKET_LOSS,
        /** See {@link Injection.Kind#FAIL_REQUESTS}. */
        FAILING_INSTANCE,
        /** A load balancer is suspended. */
        HUNG_BALANCER,
        /** A file server loses its power. */
        FILE_SERVER,
        /** See {@link Injection.Kind#HANG_BRICK}. */
        HUNG_BRICK,
        /** See {@link Injection.Kind#HANG_MOUNT}. */
        HUNG_MOUNT,
        /** See {@link Injection.Kind#READ_ONLY_DISK}. */
        READ_ONLY_DISK,
        /** A machine loses its power, and boots again. Only a lab can do this. */
        MACHINE,
        /**
         * The main site loses its power, the recovery site takes over, and the main site boots. A
         * second event moves the service back. Only a lab can do this.
         */
        SITE;

        /** Returns the name that users write. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns whether one of the names that a user has written selects it. */
        public boolean isNamedIn(List<String> names) {
            return names.contains(label()) || (isLasting() && names.contains(LASTING));
        }

        /** Returns whether it fails no database server and no machine, so Valkey loses nothing. */
        public boolean sparesData() {
            return this == SWITCHOVER || this == ADDRESS || this == APPLICATION || this == BALANCER;
        }

        /** Returns whether a drill causes it without being asked to. */
        public boolean isDefault() {
            return this != HANG && this != NETWORK && !needsDisks() && !isLasting();
        }

        /**
         * Returns whether the fault stays until the platform serves in spite of it. Only a lab can
         * cause such a fault.
         */
        public boolean isLasting() {
            return switch (this) {
                case SEPARATION,
                        CLOSED_PORT,
                        LARGE_PACKETS,
                        PACKET_LOSS,
                        FAILING_INSTANCE,
                        HUNG_BALANCER,
                        FILE_SERVER,
                        HUNG_BRICK,
                        HUNG_MOUNT,
                        READ_ONLY_DISK ->
                        true;
                case SWITCHOVER,
                        ADDRESS,
                        APPLICATION,
                        BALANCER,
                        DATABASE,
                        HANG,
                        NETWORK,
                        SLOW_DISK,
                        FULL_DISK,
                        MACHINE,
                        SITE ->
                        false;
            };
        }

        /** Returns whether it needs a lab whose machines have their own disks. */
        public boolean needsDisks() {
            return this == SLOW_DISK || this == FULL_DISK || this == READ_ONLY_DISK;
        }
    }

    /** Returns every event that applies to a platform. */
    public static List<Fault> all(Desired desired) {
        Platform platform = desired.platform();
        List<Fault> faults = new ArrayList<>();
        platform.database()
                .filter(each -> each.on().size() > 1)
                .ifPresent(_ -> faults.add(new Fault(Kind.SWITCHOVER, "")));
        if (desired.address().isPresent() && platform.entry().on().size() > 1) {
            faults.add(new Fault(Kind.ADDRESS, ""));
        }
        desired.instances().forEach(each -> faults.add(new Fault(Kind.APPLICATION, each.id())));
        if (platform.entry().balanced()) {
            faults.add(new Fault(Kind.BALANCER, ""));
        }
        platform.database().ifPresent(_ -> faults.add(new Fault(Kind.DATABASE, "")));
        desired.instances().forEach(each -> faults.add(new Fault(Kind.HANG, each.id())));
        if (platform.entry().balanced()) {
            faults.add(new Fault(Kind.HANG, ACTIVE_BALANCER));
        }
        platform.database().ifPresent(_ -> faults.add(new Fault(Kind.HANG, PRIMARY)));
        for (Kind kind : List.of(Kind.NETWORK, Kind.SLOW_DISK, Kind.FULL_DISK, Kind.MACHINE)) {
            platform.machines().keySet().forEach(name -> faults.add(new Fault(kind, name)));
        }
        if (platform.link().isPresent()) {
            faults.add(new Fault(Kind.SITE, ""));
            faults.add(new Fault(Kind.SITE, FAILBACK));
        }
        for (Valkey valkey : platform.valkeys()) {
            if (valkey.on().size() > 1) {
                faults.add(new Fault(Kind.SWITCHOVER, valkey.set()));
            }
            faults.add(new Fault(Kind.DATABASE, valkey.set()));
            faults.add(new Fault(Kind.HANG, valkey.set()));
        }
        faults.addAll(lasting(desired));
        faults.sort(Comparator.comparing(Fault::kind));
        return faults;
    }

    private static List<Fault> lasting(Desired desired) {
        Platform platform = desired.platform();
        List<Fault> faults = new ArrayList<>();
        List<String> servers = platform.database().map(Database::on).orElse(List.of());
        if (servers.size() > 1) {
            faults.addAll(on(servers, Kind.SEPARATION, servers));
            faults.addAll(on(servers, Kind.CLOSED_PORT, servers));
        }
        for (Kind kind : List.of(Kind.LARGE_PACKETS, Kind.PACKET_LOSS, Kind.READ_ONLY_DISK)) {
            faults.addAll(on(platform.nodes(), kind, servers));
        }
        if (platform.entry().balanced()) {
            desired.instances().stream()
                    .filter(instance -> !instance.isSingle())
                    .forEach(each -> faults.add(new Fault(Kind.FAILING_INSTANCE, each.id())));
            faults.add(new Fault(Kind.HUNG_BALANCER, ACTIVE_BALANCER));
        }
        if (platform.entry().balancers().size() > 1) {
            faults.add(new Fault(Kind.HUNG_BALANCER, STANDBY_BALANCER));
        }
        List<String> fileServers = platform.files().map(SharedFiles::on).orElse(List.of());
        if (!fileServers.isEmpty()) {
            faults.addAll(on(fileServers, Kind.FILE_SERVER, servers));
            faults.addAll(on(fileServers, Kind.HUNG_BRICK, servers));
            faults.addAll(on(platform.applicationMachines(), Kind.HUNG_MOUNT, servers));
        }
        return faults;
    }

    /**
     * Returns the events of a kind on some machines. It names the database's servers by role: an
     * event can move the primary, which the next event would otherwise hit again.
     */
    private static List<Fault> on(List<String> machines, Kind kind, List<String> servers) {
        List<String> subjects = new ArrayList<>(machines);
        if (servers.size() > 1 && machines.containsAll(servers)) {
            subjects.removeAll(servers);
            subjects.addAll(0, List.of(PRIMARY, REPLICA));
        }
        return subjects.stream().map(subject -> new Fault(kind, subject)).toList();
    }
}
