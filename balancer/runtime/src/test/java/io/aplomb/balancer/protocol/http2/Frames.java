package io.aplomb.balancer.protocol.http2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Wire;
import java.nio.ByteBuffer;

/**
 * Builder and reader of raw HTTP/2 frames (RFC 9113 section 4.1), for input that no library would
 * send. Strings hold one byte per char.
 */
public final class Frames {
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int PRIORITY = 2;
    public static final int RST_STREAM = 3;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int GOAWAY = 7;
    public static final int WINDOW_UPDATE = 8;
    public static final int CONTINUATION = 9;
    public static final int END_STREAM = 1;
    public static final int END_HEADERS = 4;

    /** The client connection preface, with empty SETTINGS. */
    public static final String PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0, "");

    private static final int HEAD_BYTES = 9;

    private Frames() {}

    public static String frame(int type, int flags, int stream, String payload) {
        return number(payload.length() << 8 | type) + (char) flags + number(stream) + payload;
    }

    /** Encodes a 32-bit big-endian integer. */
    public static String number(int value) {
        return new String(ByteBuffer.allocate(4).putInt(value).array(), ISO_8859_1);
    }

    /**
     * Encodes a literal field (RFC 7541 section 6.2.2). Name and value must be shorter than 127
     * bytes.
     */
    public static String field(String name, String value) {
        return "\0" + (char) name.length() + name + (char) value.length() + value;
    }

    /** Returns the field block of a request. */
    public static String request(String method, String path) {
        return field(":method", method)
                + field(":scheme", "http")
                + field(":authority", "h")
                + field(":path", path);
    }

    public static String get(int stream, String path) {
        return frame(HEADERS, END_HEADERS | END_STREAM, stream, request("GET", path));
    }

    /** Returns the HEADERS frame of a POST whose body is still to be sent. */
    public static String post(int stream, String path) {
        return frame(HEADERS, END_HEADERS, stream, request("POST", path));
    }

    public static String windowUpdate(int stream, int bytes) {
        return frame(WINDOW_UPDATE, 0, stream, number(bytes));
    }

    /** Reads up to the next frame of the given type and returns its payload. */
    public static String await(Wire wire, int type) {
        while (true) {
            byte[] head = wire.readBytes(HEAD_BYTES);
            assertThat(head).as("the head of a frame").hasSize(HEAD_BYTES);
            String payload = wire.read(ByteBuffer.wrap(head).getInt() >>> 8);
            if (head[3] == type) {
                return payload;
            }
        }
    }
}
