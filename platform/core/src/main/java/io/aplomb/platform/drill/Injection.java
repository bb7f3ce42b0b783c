package io.aplomb.platform.drill;

/**
 * A fault that lasts until it is repaired. Immutable.
 *
 * @param machine empty for a {@link Kind#BLACKOUT}
 * @param subject the other machine of a partition, or the name of a server; otherwise empty
 * @param port the TCP port of that server; otherwise 0
 */
public record Injection(Kind kind, String machine, String subject, int port) {
    /** The kinds of faults. */
    public enum Kind {
        /** A machine loses its power. */
        POWER,
        /** All machines lose their power at once. */
        BLACKOUT,
        /** All processes of a machine are suspended. */
        PAUSE,
        /** A machine's cables are out. */
        ISOLATION,
        /** Two machines do not reach each other. */
        PARTITION,
        /** What one machine sends to another is lost. */
        ONE_WAY,
        /** A server is killed. */
        KILL_SERVER,
        /** A server and its children are suspended. */
        HANG_SERVER,
        /** Aplomb's daemon is killed. */
        KILL_DAEMON,
        /** Aplomb's daemon is suspended. */
        HANG_DAEMON,
        /** Writes to a machine's disk take seconds. */
        SLOW_DISK,
        /** A machine's disk has no free space. */
        FULL_DISK;

        /** Returns whether it is a fault of the network, and not of a machine. */
        public boolean isNetwork() {
            return this == ISOLATION || this == PARTITION || this == ONE_WAY;
        }

        boolean isDisk() {
            return this == SLOW_DISK || this == FULL_DISK;
        }
    }

    /** Creates a fault of one machine. */
    public Injection(Kind kind, String machine) {
        this(kind, machine, "", 0);
    }

    /** Returns what happens, in the imperative. */
    public String description() {
        return switch (kind) {
            case POWER -> "cut the power of " + machine;
            case BLACKOUT -> "cut the power of all machines";
            case PAUSE -> "pause " + machine;
            case ISOLATION -> "disconnect " + machine;
            case PARTITION -> "separate %s from %s".formatted(machine, subject);
            case ONE_WAY -> "drop what %s sends to %s".formatted(machine, subject);
            case KILL_SERVER -> "kill %s on %s".formatted(subject, machine);
            case HANG_SERVER -> "hang %s on %s".formatted(subject, machine);
            case KILL_DAEMON -> "kill the daemon on " + machine;
            case HANG_DAEMON -> "hang the daemon on " + machine;
            case SLOW_DISK -> "slow the disk of " + machine;
            case FULL_DISK -> "fill the disk of " + machine;
        };
    }
}
