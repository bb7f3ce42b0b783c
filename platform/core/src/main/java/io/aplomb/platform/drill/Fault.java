package io.aplomb.platform.drill;

import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One event of a drill.
 *
 * @param subject the instance or the machine; empty where the cluster's state decides
 */
public record Fault(Kind kind, String subject) {
    /** The subject of the second event of the kind {@link Kind#SITE}. */
    public static final String FAILBACK = "failback";

    /** The subject of the {@link Kind#HANG} of the load balancer that has the entry address. */
    public static final String ACTIVE_BALANCER = "the balancer";

    /** The subject of the {@link Kind#HANG} of the database's primary. */
    public static final String PRIMARY = "the primary";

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

        /** Returns whether a drill causes it without being asked to. */
        public boolean isDefault() {
            return this != HANG && this != NETWORK && !needsDisks();
        }

        /** Returns whether it needs a lab whose machines have their own disks. */
        public boolean needsDisks() {
            return this == SLOW_DISK || this == FULL_DISK;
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
        return faults;
    }
}
