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
        /** A machine loses its power, and boots again. Only a lab can do this. */
        MACHINE,
        /**
         * The main site loses its power, the recovery site takes over, and the main site boots. A
         * second event moves the service back. Only a lab can do this.
         */
        SITE;

        /** Returns the name that users write. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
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
        platform.machines().keySet().forEach(name -> faults.add(new Fault(Kind.MACHINE, name)));
        if (platform.link().isPresent()) {
            faults.add(new Fault(Kind.SITE, ""));
            faults.add(new Fault(Kind.SITE, FAILBACK));
        }
        return faults;
    }
}
