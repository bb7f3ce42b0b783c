package io.aplomb.vip.vrrp.wire;

import io.aplomb.base.net.IpAddress;

/** The 16-bit one's complement sum of RFC 1071. */
public final class InternetChecksum {

    /** Sum of a valid message, including its checksum field. */
    static final int INTACT = 0xFFFF;

    private InternetChecksum() {}

    /**
     * Returns the checksum field for a message without a pseudo-header, in which that field is
     * zero.
     */
    public static int of(byte[] message) {
        return field(add(0, message));
    }

    /** Adds bytes to a sum. An odd last byte is the upper half of a 16-bit value. */
    static int add(int sum, byte[] bytes) {
        long total = sum;
        for (int i = 0; i < bytes.length; i++) {
            total += (bytes[i] & 0xFF) << ((i & 1) == 0 ? 8 : 0);
        }
        return fold(total);
    }

    /**
     * Returns the sum of the pseudo-header (RFC 8200 section 8.1 for IPv6, RFC 9293 section 3.1 for
     * IPv4). One formula serves both, because zero padding does not change the sum.
     */
    static int pseudoHeader(IpAddress source, IpAddress destination, int messageBytes) {
        int sum = add(add(0, source.toBytes()), destination.toBytes());
        return fold((long) sum + messageBytes + Vrrp.PROTOCOL);
    }

    /** Returns the checksum field for a message that has this sum while the field is zero. */
    static int field(int sum) {
        return ~sum & 0xFFFF;
    }

    private static int fold(long sum) {
        long folded = sum;
        while (folded >>> 16 != 0) {
            folded = (folded & 0xFFFF) + (folded >>> 16);
        }
        return (int) folded;
    }
}
