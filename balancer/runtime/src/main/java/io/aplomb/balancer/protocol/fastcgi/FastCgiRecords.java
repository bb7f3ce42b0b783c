package io.aplomb.balancer.protocol.fastcgi;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Encoding of FastCGI records and name-value pairs (FastCGI specification, sections 3.3, 3.4 and
 * 8).
 */
final class FastCgiRecords {

    static final int VERSION = 1;
    static final int HEADER_BYTES = 8;
    static final int MAX_CONTENT_BYTES = 65_535;

    static final int BEGIN_REQUEST = 1;
    static final int ABORT_REQUEST = 2;
    static final int END_REQUEST = 3;
    static final int PARAMS = 4;
    static final int STDIN = 5;
    static final int STDOUT = 6;
    static final int STDERR = 7;
    static final int GET_VALUES = 9;
    static final int GET_VALUES_RESULT = 10;

    private static final int RESPONDER = 1;
    private static final int KEEP_CONNECTION = 1;
    private static final int BEGIN_BYTES = 8;
    private static final int MAX_SHORT_LENGTH = 127;
    private static final int LONG_LENGTH = 1 << 31;

    private FastCgiRecords() {}

    /** Writes the header of a record without padding. */
    static void header(ByteBuf out, int type, int id, int contentBytes) {
        out.writeByte(VERSION).writeByte(type).writeShort(id).writeShort(contentBytes);
        out.writeShort(0);
    }

    /** Writes BEGIN_REQUEST. {@code keepAlive} asks the application to keep the connection open. */
    static void beginRequest(ByteBuf out, int id, boolean keepAlive) {
        header(out, BEGIN_REQUEST, id, BEGIN_BYTES);
        out.writeShort(RESPONDER).writeByte(keepAlive ? KEEP_CONNECTION : 0).writeZero(5);
    }

    /**
     * Writes the parameters in as many records as needed, followed by the empty terminating record.
     */
    static void parameters(ByteBuf out, int id, ByteBuf pairs) {
        while (pairs.isReadable()) {
            int count = Math.min(pairs.readableBytes(), MAX_CONTENT_BYTES);
            header(out, PARAMS, id, count);
            out.writeBytes(pairs, count);
        }
        header(out, PARAMS, id, 0);
    }

    /** Writes a name-value pair in ISO 8859-1. */
    static void pair(ByteBuf out, String name, String value) {
        length(out, name.length());
        length(out, value.length());
        out.writeCharSequence(name, StandardCharsets.ISO_8859_1);
        out.writeCharSequence(value, StandardCharsets.ISO_8859_1);
    }

    /** Reads name-value pairs up to the first truncated one. */
    static Map<String, String> pairs(ByteBuf in) {
        Map<String, String> pairs = new HashMap<>();
        while (in.isReadable()) {
            int nameBytes = readLength(in);
            int valueBytes = readLength(in);
            if ((long) nameBytes + valueBytes > in.readableBytes()) {
                break;
            }
            pairs.put(
                    in.readString(nameBytes, StandardCharsets.ISO_8859_1),
                    in.readString(valueBytes, StandardCharsets.ISO_8859_1));
        }
        return pairs;
    }

    /** Reads a length. A truncated length is returned as longer than any record. */
    private static int readLength(ByteBuf in) {
        if (in.isReadable() && in.getByte(in.readerIndex()) >= 0) {
            return in.readByte();
        }
        return in.isReadable(Integer.BYTES) ? in.readInt() & ~LONG_LENGTH : Integer.MAX_VALUE;
    }

    private static void length(ByteBuf out, int length) {
        if (length <= MAX_SHORT_LENGTH) {
            out.writeByte(length);
        } else {
            out.writeInt(length | LONG_LENGTH);
        }
    }
}
