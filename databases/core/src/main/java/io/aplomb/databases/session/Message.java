package io.aplomb.databases.session;

import io.aplomb.databases.session.Codes.Backend;
import io.aplomb.databases.session.Codes.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A protocol message, or the start of a long one. It is a view of its input buffer. Strings hold
 * one character for each byte, so that text in any encoding is preserved. A read beyond the end
 * throws {@link ProtocolViolation}. Not thread-safe.
 *
 * <p>Source: PostgreSQL manual, "Frontend/Backend Protocol", section "Message Formats".
 */
final class Message {
    static final int HEADER_BYTES = 5;

    private final ByteBuffer bytes;
    private int position = HEADER_BYTES;

    Message(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    static Message of(char type, String body) {
        return new Message(encode(type + int32(body.length() + 4) + body));
    }

    static Message error(String severity, String sqlState, String text) {
        return of(
                Backend.ERROR_RESPONSE,
                (Field.LOCALIZED_SEVERITY + severity + '\0')
                        + (Field.SEVERITY + severity + '\0')
                        + (Field.SQLSTATE + sqlState + '\0')
                        + (Field.MESSAGE + text + '\0')
                        + '\0');
    }

    static Message readyForQuery(char status) {
        return of(Backend.READY_FOR_QUERY, String.valueOf(status));
    }

    static String int16(int value) {
        return new String(new char[] {(char) ((value >> 8) & 0xff), (char) (value & 0xff)});
    }

    static String int32(int value) {
        return int16(value >> 16) + int16(value);
    }

    static ByteBuffer encode(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    static String decode(ByteBuffer source, int index, int length) {
        byte[] copy = new byte[length];
        source.get(index, copy);
        return new String(copy, StandardCharsets.ISO_8859_1);
    }

    char type() {
        return (char) (bytes.get(0) & 0xff);
    }

    /** Returns the available bytes, with the header. */
    ByteBuffer bytes() {
        return bytes.duplicate();
    }

    int sizeBytes() {
        return bytes.limit();
    }

    /** Returns the number of bytes that follow the available ones. */
    int missingBytes() {
        return bytes.getInt(1) - (bytes.limit() - 1);
    }

    String body() {
        return decode(bytes, HEADER_BYTES, bytes.limit() - HEADER_BYTES);
    }

    /** Returns a message that stays valid when the input buffer is reused. */
    Message copy() {
        return of(type(), body());
    }

    char readByte() {
        return (char) (bytes.get(advance(1)) & 0xff);
    }

    int readInt16() {
        return Short.toUnsignedInt(bytes.getShort(advance(2)));
    }

    int readInt32() {
        return bytes.getInt(advance(4));
    }

    String read(int length) {
        return decode(bytes, advance(length), length);
    }

    String readRest() {
        return read(bytes.limit() - position);
    }

    String readString() {
        int end = position;
        while (end < bytes.limit() && bytes.get(end) != 0) {
            end++;
        }
        int length = end - position;
        int start = advance(length + 1);
        return length == 0 ? "" : decode(bytes, start, length);
    }

    /** Returns a {@link Field} of an ErrorResponse, or an empty string. */
    String field(char code) {
        position = HEADER_BYTES;
        for (String field = readString(); !field.isEmpty(); field = readString()) {
            if (field.charAt(0) == code) {
                return field.substring(1);
            }
        }
        return "";
    }

    private int advance(int length) {
        if (length < 0 || length > bytes.limit() - position) {
            throw new ProtocolViolation("a message is too short");
        }
        position += length;
        return position - length;
    }
}
