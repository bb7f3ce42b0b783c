package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** What {@code option ssl-hello-chk} sends: a client hello of SSL 3.0 (RFC 6101 5.6.1.2). */
final class SslHello {
    private static final byte HANDSHAKE = 22;
    private static final int CLIENT_HELLO = 1;
    private static final short VERSION = 0x0300;
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int RANDOM_BYTES = 32;

    /** Version, random, three lengths and the compression method. */
    private static final int FIXED_BYTES = 2 + RANDOM_BYTES + 5;

    private SslHello() {}

    static Bytes octets() {
        // Those of RFC 6101 A.6, and AES of RFC 3268.
        int[] suites =
                IntStream.concat(
                                IntStream.rangeClosed(0x01, 0x1B),
                                IntStream.rangeClosed(0x2F, 0x3A))
                        .toArray();
        int length = FIXED_BYTES + Short.BYTES * suites.length;
        ByteBuffer out = ByteBuffer.allocate(RECORD_HEADER_BYTES + Integer.BYTES + length);
        out.put(HANDSHAKE).putShort(VERSION).putShort((short) (Integer.BYTES + length));
        out.putInt(CLIENT_HELLO << 24 | length).putShort(VERSION);
        // Servers tell checks from clients by these words in place of chance.
        out.putInt(0).put("HAPROXYSSLCHK\n".repeat(2).getBytes(StandardCharsets.US_ASCII));
        out.put((byte) 0).putShort((short) (Short.BYTES * suites.length));
        for (int suite : suites) {
            out.putShort((short) suite);
        }
        out.put((byte) 1).put((byte) 0);
        return Bytes.of(out.array());
    }
}
