package io.aplomb.linux.ipvs;

import io.aplomb.base.net.IpAddress;

/**
 * Real server in the IPVS table, identified within its service by address and port.
 *
 * @param weight 0 to receive no new connections
 * @param upperThreshold connection count at which it stops receiving new ones, or 0 for no limit
 * @param lowerThreshold connection count below which it receives new ones again, or 0 for the
 *     kernel's default
 */
public record IpvsDestination(
        IpAddress address,
        int port,
        Forwarding forwarding,
        int weight,
        long upperThreshold,
        long lowerThreshold) {

    /** Packet forwarding method ({@code IP_VS_CONN_F_*}). */
    public enum Forwarding {
        NAT(0),
        TUNNEL(2),
        DIRECT_ROUTE(3);

        private final int number;

        Forwarding(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }

        static Forwarding of(int number) {
            return switch (number) {
                case 2 -> TUNNEL;
                case 3 -> DIRECT_ROUTE;
                default -> NAT;
            };
        }
    }
}
