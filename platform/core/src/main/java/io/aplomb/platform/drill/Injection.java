package io.aplomb.platform.drill;

/**
 * A fault that lasts until it is repaired. Immutable.
 *
 * @param machine empty for a {@link Kind#BLACKOUT}
 * @param subject the other machine of a partition, the name of a server, or the directory of a
 *     mount; otherwise empty
 * @param port the TCP port of that server; otherwise 0
 */
public record Injection(Kind kind, String machine, String subject, int port) {
    /** The share of the packets that a {@link Kind#PACKET_LOSS} drops. */
    public static final int LOSS_PERCENT = 30;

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
        FULL_DISK,
        /** The other machines do not reach the port of a machine's database server. */
        CLOSED_PORT,
        /** Large packets between a machine and the other machines are lost, as with a wrong MTU. */
        LARGE_PACKETS,
        /** A machine loses {@link #LOSS_PERCENT} of its packets in each direction. */
        PACKET_LOSS,
        /** An instance answers the drill's requests with an error, but passes its health check. */
        FAIL_REQUESTS,
        /** The brick processes of a file server are suspended. */
        HANG_BRICK,
        /** The process that serves a machine's mount of the shared files is suspended. */
        HANG_MOUNT,
        /**
         * A machine's file system refuses all writes, as after an error, until the machine boots.
         */
        READ_ONLY_DISK;

        /** Returns whether it is a fault of the network, and not of a machine. */
        public boolean isNetwork() {
            return this == ISOLATION
                    || this == PARTITION
                    || this == ONE_WAY
                    || this == CLOSED_PORT
                    || this == LARGE_PACKETS
                    || this == PACKET_LOSS;
        }

        boolean isDisk() {
            return this == SLOW_DISK || this == FULL_DISK || this == READ_ONLY_DISK;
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
            case CLOSED_PORT -> "close the database port of " + machine;
            case LARGE_PACKETS -> "drop the large packets of " + machine;
            case PACKET_LOSS -> "drop %d %% of the packets of %s".formatted(LOSS_PERCENT, machine);
            case FAIL_REQUESTS -> "fail the requests to %s on %s".formatted(subject, machine);
            case HANG_BRICK -> "hang the brick on " + machine;
            case HANG_MOUNT -> "hang the mount on " + machine;
            case READ_ONLY_DISK -> "make the disk of %s read-only".formatted(machine);
        };
    }
}
