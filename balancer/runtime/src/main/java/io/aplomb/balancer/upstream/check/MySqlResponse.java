package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.upstream.health.CheckStatus;
import java.nio.charset.StandardCharsets;

/**
 * The bytes received so far from a MySQL server. Each packet has a 24-bit length, a sequence number
 * and a payload (client/server protocol, "Protocol::Packet").
 */
record MySqlResponse(byte[] bytes, int length) {

    private static final int HEADER_BYTES = 4;
    private static final int ERROR = 0xFF;

    /**
     * Offset of the code in an error packet, where it follows the marker and precedes the message.
     */
    private static final int CODE_AT = HEADER_BYTES + 1;

    private static final int TEXT_AT = CODE_AT + 2;

    /** Offset of the server version in the greeting, after the protocol version. */
    private static final int VERSION_AT = HEADER_BYTES + 1;

    /**
     * Returns whether the given number of packets has arrived completely.
     *
     * @throws CheckFailure with status L7STS and the server's message if the last of them is an
     *     error
     */
    boolean has(int packets) throws CheckFailure {
        int start = 0;
        for (int packet = 1; packet < packets; packet++) {
            start = endOf(start);
        }
        if (endOf(start) > length) {
            return false;
        }
        boolean failed = endOf(start) >= start + TEXT_AT && at(start + HEADER_BYTES) == ERROR;
        if (failed) {
            int code = at(start + CODE_AT) | at(start + CODE_AT + 1) << 8;
            throw new CheckFailure(
                    CheckStatus.L7_STATUS, code, text(start + TEXT_AT, endOf(start)));
        }
        return true;
    }

    /** Returns the server version from the greeting. */
    String version() {
        int end = VERSION_AT;
        while (end < length && bytes[end] != 0) {
            end++;
        }
        return end > VERSION_AT ? text(VERSION_AT, end) : "";
    }

    /**
     * Returns the end offset of the packet at {@code start}, or an offset beyond the data if its
     * header is incomplete.
     */
    private int endOf(int start) {
        if (start + HEADER_BYTES > length) {
            return Integer.MAX_VALUE - HEADER_BYTES;
        }
        int payload = at(start) | at(start + 1) << 8 | at(start + 2) << 16;
        return start + HEADER_BYTES + payload;
    }

    private int at(int index) {
        return bytes[index] & 0xFF;
    }

    private String text(int start, int end) {
        return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
    }
}
