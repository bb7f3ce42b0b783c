package io.aplomb.balancer.expr.fetch;

import io.aplomb.balancer.expr.facts.Payload;
import org.jspecify.annotations.Nullable;

/**
 * Parser for the SSL 2 format of the ClientHello, which old clients also use to offer TLS (RFC 5246
 * appendix E.2).
 */
final class Ssl2Hello {
    private static final int MARK = 0x8000;
    private static final int CLIENT_HELLO = 1;
    private static final int LENGTH_BYTES = 2;

    /**
     * Size of the length, type and version fields and of the lengths of cipher specs, session ID
     * and challenge.
     */
    private static final int HEAD_BYTES = 11;

    private Ssl2Hello() {}

    /**
     * Returns the offered version with the major number in the high byte, or -1 without a complete
     * hello.
     */
    static int version(@Nullable Payload payload) {
        return payload != null && size(payload) > 0 && !isPartial(payload)
                ? uint16(payload, 3)
                : -1;
    }

    /** Returns whether more input may complete a hello. */
    static boolean isPartial(@Nullable Payload payload) {
        return payload != null && size(payload) > payload.length();
    }

    /** Returns the minimum size of the hello in bytes, or 0 if the data is not one. */
    private static int size(Payload payload) {
        if (payload.length() > 0 && payload.byteAt(0) << 8 < MARK) {
            return 0;
        }
        if (payload.length() < HEAD_BYTES) {
            return HEAD_BYTES;
        }
        int size = LENGTH_BYTES + uint16(payload, 0) - MARK;
        int parts = uint16(payload, 5) + uint16(payload, 7) + uint16(payload, 9);
        return payload.byteAt(2) == CLIENT_HELLO && size == HEAD_BYTES + parts ? size : 0;
    }

    private static int uint16(Payload payload, int at) {
        return payload.byteAt(at) << 8 | payload.byteAt(at + 1);
    }
}
