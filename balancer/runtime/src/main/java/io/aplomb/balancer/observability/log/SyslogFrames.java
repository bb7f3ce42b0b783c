package io.aplomb.balancer.observability.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Tells the messages of a syslog connection apart: those that begin with a digit have their length
 * in front, the others end at a line end (RFC 6587 section 3.4). Both may come on one connection.
 */
final class SyslogFrames {

    /** HAProxy's buffer: what is longer is no message. */
    static final int MAX_BYTES = 16_384;

    private static final int MAX_DIGITS = 5;

    private SyslogFrames() {}

    /** A sender that speaks something else. */
    static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1L;

        MalformedException(String message) {
            super(message);
        }
    }

    /**
     * Takes the next message, without its line end; null when it is not all there.
     *
     * @throws MalformedException when there can be none any more
     */
    static @Nullable String next(ByteBuf input) throws MalformedException {
        if (!input.isReadable()) {
            return null;
        }
        byte first = input.getByte(input.readerIndex());
        if (first == '<') {
            return untilLineEnd(input);
        }
        if (first < '1' || first > '9') {
            throw new MalformedException("neither a priority nor a length");
        }
        return counted(input);
    }

    private static @Nullable String untilLineEnd(ByteBuf input) throws MalformedException {
        int length = input.bytesBefore((byte) '\n');
        if (Math.max(length, length < 0 ? input.readableBytes() : 0) > MAX_BYTES) {
            throw new MalformedException("a message without end");
        }
        if (length < 0) {
            return null;
        }
        String line = input.readCharSequence(length, ISO_8859_1).toString();
        input.skipBytes(1);
        return line;
    }

    private static @Nullable String counted(ByteBuf input) throws MalformedException {
        int length = 0;
        int start = input.readerIndex();
        for (int digits = 0; digits < input.readableBytes(); digits++) {
            byte next = input.getByte(start + digits);
            if (next == ' ') {
                if (length > MAX_BYTES) {
                    throw new MalformedException("a message of " + length + " octets");
                }
                if (input.readableBytes() <= digits + length) {
                    return null;
                }
                input.skipBytes(digits + 1);
                return withoutLineEnd(input.readCharSequence(length, ISO_8859_1).toString());
            }
            if (next < '0' || next > '9' || digits == MAX_DIGITS) {
                throw new MalformedException("no length");
            }
            length = length * 10 + next - '0';
        }
        return null;
    }

    /** Some senders end a message although its place ends anyway. */
    static String withoutLineEnd(String message) {
        return message.endsWith("\n") ? message.substring(0, message.length() - 1) : message;
    }
}
