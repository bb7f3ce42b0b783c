package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** The SSL 3.0 ClientHello that {@code option ssl-hello-chk} sends (RFC 6101 section 5.6.1.2). */
final class SslHello {
    private static final byte HANDSHAKE = 22;
    private static final int CLIENT_HELLO = 1;
    private static final short VERSION = 0x0300;
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int RANDOM_BYTES = 32;

    /** Size of the version, the random, three length fields and the compression method. */
    private static final int FIXED_BYTES = 2 + RANDOM_BYTES + 5;

    private SslHello() {}

    static Bytes bytes() {
        // The cipher suites of RFC 6101 A.6 and the AES suites of RFC 3268.
        int[] suites =
                IntStream.concat(
                                IntStream.rangeClosed(0x01, 0x1B),
                                IntStream.rangeClosed(0x2F, 0x3A))
                        .toArray();
        int length = FIXED_BYTES + Short.BYTES * suites.length;
        ByteBuffer out = ByteBuffer.allocate(RECORD_HEADER_BYTES + Integer.BYTES + length);
        out.put(HANDSHAKE).putShort(VERSION).putShort((short) (Integer.BYTES + length));
        out.putInt(CLIENT_HELLO << 24 | length).putShort(VERSION);
        // This marker replaces the random bytes, so that servers can distinguish checks from
        // clients.
        out.putInt(0).put("HAPROXYSSLCHK\n".repeat(2).getBytes(StandardCharsets.US_ASCII));
        out.put((byte) 0).putShort((short) (Short.BYTES * suites.length));
        for (int suite : suites) {
            out.putShort((short) suite);
        }
        out.put((byte) 1).put((byte) 0);
        return Bytes.of(out.array());
    }
}
