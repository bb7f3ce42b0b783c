package io.aplomb.linux.ipvs;

import io.aplomb.base.net.IpAddress;

/**
 * Virtual service in the IPVS table.
 *
 * @param scheduler the kernel's scheduler name, such as {@code wlc}
 * @param flags a combination of the {@code IP_VS_SVC_F_*} constants of this class
 * @param timeoutS persistence timeout in seconds, or 0 for no persistence
 * @param maskBits prefix length by which clients are grouped for persistence; the full address
 *     width by default
 */
public record IpvsService(Key key, String scheduler, int flags, int timeoutS, int maskBits) {

    /** Sends all connections of a client to the same real server. */
    public static final int PERSISTENT = 0x01;

    /** Schedules every datagram separately. */
    public static final int ONE_PACKET = 0x04;

    /** First scheduler-specific flag, such as {@code sh-fallback}. */
    public static final int SCHEDULER_1 = 0x08;

    /** Second scheduler-specific flag, such as {@code sh-port}. */
    public static final int SCHEDULER_2 = 0x10;

    /** Identity of a service, which determines the packets that it matches. */
    public sealed interface Key {

        boolean v6();

        /**
         * Match by protocol, address and port.
         *
         * @param protocol 6 for TCP, 17 for UDP, 132 for SCTP
         * @param port 0 for all ports, which requires persistence
         */
        record Address(int protocol, IpAddress address, int port) implements Key {
            @Override
            public boolean v6() {
                return address.v6();
            }
        }

        /** Match by firewall mark. */
        record Mark(long mark, boolean v6) implements Key {}
    }
}
