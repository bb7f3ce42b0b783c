package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.upstream.health.CheckStatus;
import java.nio.charset.StandardCharsets;

/**
 * What a MySQL server has said so far: packets, each with its length in 24 bits, its number and its
 * payload (client/server protocol, "Protocol::Packet").
 */
record MySqlAnswer(byte[] octets, int length) {

    private static final int HEADER_BYTES = 4;
    private static final int ERROR = 0xFF;

    /** In an error packet: the code after the mark, the text after the code. */
    private static final int CODE_AT = HEADER_BYTES + 1;

    private static final int TEXT_AT = CODE_AT + 2;

    /** In the greeting, behind the version of the protocol. */
    private static final int VERSION_AT = HEADER_BYTES + 1;

    /**
     * Whether so many packets have come whole.
     *
     * @throws CheckFailure L7STS with the server's words when the last of them is an error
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

    /** The server's version, as its greeting tells it. */
    String version() {
        int end = VERSION_AT;
        while (end < length && octets[end] != 0) {
            end++;
        }
        return end > VERSION_AT ? text(VERSION_AT, end) : "";
    }

    /** Where the packet that begins there ends; beyond what has come if that is not known yet. */
    private int endOf(int start) {
        if (start + HEADER_BYTES > length) {
            return Integer.MAX_VALUE - HEADER_BYTES;
        }
        int payload = at(start) | at(start + 1) << 8 | at(start + 2) << 16;
        return start + HEADER_BYTES + payload;
    }

    private int at(int index) {
        return octets[index] & 0xFF;
    }

    private String text(int start, int end) {
        return new String(octets, start, end - start, StandardCharsets.ISO_8859_1);
    }
}
