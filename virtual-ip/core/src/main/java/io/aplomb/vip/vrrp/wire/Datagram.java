package io.aplomb.vip.vrrp.wire;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Received packet of IP protocol 112.
 *
 * @param hopLimit the TTL or hop limit on arrival, 0 to 255
 * @param payload the data after the IP header, which must not be modified afterwards
 */
public record Datagram(IpAddress source, IpAddress destination, int hopLimit, byte[] payload) {

    private static final int MIN_HEADER_BYTES = 20;
    private static final int FRAGMENT_BITS = 0x3FFF;

    /** Checks that source and destination are of one family. */
    public Datagram {
        Check.argument(
                source.v6() == destination.v6(), "source and destination must be of one family");
    }

    /**
     * Parses a complete IPv4 packet as delivered by a raw socket (RFC 791 section 3.1). Returns
     * null if it is truncated, padded, a fragment or not VRRP.
     *
     * @param bytes buffer that holds the packet at offset 0
     * @param length number of bytes received
     */
    public static @Nullable Datagram ofIpv4Packet(byte[] bytes, int length) {
        Check.index(length, bytes.length + 1);
        if (length < MIN_HEADER_BYTES || bytes[0] >>> 4 != 4) {
            return null;
        }
        ByteBuffer packet = ByteBuffer.wrap(bytes, 0, length);
        int headerBytes = (bytes[0] & 0x0F) * 4;
        int totalBytes = packet.getShort(2) & 0xFFFF;
        if (headerBytes < MIN_HEADER_BYTES
                || headerBytes > length
                || totalBytes != length
                || (packet.getShort(6) & FRAGMENT_BITS) != 0
                || (bytes[9] & 0xFF) != Vrrp.PROTOCOL) {
            return null;
        }
        return new Datagram(
                IpAddress.v4(packet.getInt(12)),
                IpAddress.v4(packet.getInt(16)),
                bytes[8] & 0xFF,
                Arrays.copyOfRange(bytes, headerBytes, length));
    }

    /**
     * Returns the VRID, by which the caller dispatches the packet, or the invalid VRID 0 if the
     * payload is too short.
     */
    public int vrid() {
        return payload.length < 2 ? 0 : payload[1] & 0xFF;
    }
}
