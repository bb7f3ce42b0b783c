package io.aplomb.doctor.check;

import java.util.Locale;

/**
 * All that the doctor can find. The name in small letters stands in docs/doctor.md and begins the
 * texts.
 */
public enum Problem {
    // the machine
    CLOCK_UNSYNCHRONISED(Severity.WARNING),
    OPEN_FILES(Severity.ERROR),
    PROCESS_LIMIT(Severity.WARNING),
    MEMORY_LOW(Severity.WARNING),
    SWAPPED(Severity.WARNING),
    DISK_FULL(Severity.ERROR),
    DISK_LOW(Severity.WARNING),
    DISK_READ_ONLY(Severity.ERROR),
    DISK_SLOW(Severity.WARNING),
    PROTECTION_OFF(Severity.ADVICE),
    RIVAL_RUNS(Severity.ERROR),
    RIVAL_STARTS(Severity.WARNING),

    // the kernel and the network
    NONLOCAL_BIND(Severity.ERROR),
    ARP_ANSWERS(Severity.ERROR),
    REVERSE_PATH(Severity.WARNING),
    ACCEPT_QUEUE(Severity.ADVICE),
    LOCAL_PORTS(Severity.ADVICE),
    PORT_TAKEN(Severity.ERROR),
    PORT_TWICE(Severity.ERROR),
    FIREWALL_CLOSED(Severity.ERROR),
    OWN_NAME_LOOPBACK(Severity.WARNING),
    NAME_UNKNOWN(Severity.WARNING),
    RESOLVER_SLOW(Severity.WARNING),

    // certificates
    CERTIFICATE_UNUSABLE(Severity.ERROR),
    CERTIFICATE_EXPIRED(Severity.ERROR),
    CERTIFICATE_EXPIRES(Severity.WARNING),
    CERTIFICATE_KEY(Severity.ERROR),
    CERTIFICATE_CHAIN(Severity.WARNING),
    CERTIFICATE_NAMES(Severity.WARNING),
    CERTIFICATE_UNREADABLE(Severity.WARNING),

    // configurations
    CONFIGURATION(Severity.WARNING),
    NO_CHECKS(Severity.WARNING),
    ONE_SERVER(Severity.ADVICE),
    UNVERIFIED_SERVER(Severity.ADVICE),
    WEIGHTS(Severity.WARNING),
    VRRP_PASSWORD(Severity.ADVICE),
    SHALLOW_SCRIPT(Severity.ADVICE),

    // virtual routers on the wire
    ROUTER_CLASH(Severity.ERROR),
    ADVERTS_REFUSED(Severity.ERROR),

    // the cluster
    SPLIT_BRAIN(Severity.ERROR),
    TWO_NODES(Severity.ERROR),
    TWO_NODES_FENCED(Severity.ADVICE),
    FENCING_OFF(Severity.WARNING),
    FENCING_WITHOUT_DEVICE(Severity.ERROR),
    UNWATCHED_RESOURCE(Severity.WARNING),
    MOVE_LEFT(Severity.ADVICE),

    // machines compared
    MACHINE_SILENT(Severity.ERROR),
    MACHINE_BUSY(Severity.ADVICE),
    CLOCK_DIFFERS(Severity.WARNING),
    TIME_ZONE_DIFFERS(Severity.ADVICE),
    VERSION_DIFFERS(Severity.WARNING),
    NAMES_DIFFER(Severity.WARNING),

    /** Nothing that wants a change. */
    HEALTHY(Severity.FINE);

    private final Severity severity;

    Problem(Severity severity) {
        this.severity = severity;
    }

    /** How bad it is, unless what was found says otherwise. */
    public Severity severity() {
        return severity;
    }

    /** Its name for people and programs, {@code disk-full}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** From bad to good. */
    public enum Severity {
        /** It takes the service down, now or with the next failure. */
        ERROR,
        /** It makes a failure likelier, or longer. */
        WARNING,
        /** It would be better otherwise. */
        ADVICE,
        /** All is well. */
        FINE;

        /** For programs. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
