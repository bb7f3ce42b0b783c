package io.aplomb.balancer.observability.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Frame decoder for syslog over a stream (RFC 6587 section 3.4). A frame that starts with a digit
 * has a length prefix; any other ends at a newline. Both kinds may occur on one connection.
 */
final class SyslogFrames {

    /** Maximum message size, equal to HAProxy's buffer size. */
    static final int MAX_BYTES = 16_384;

    private static final int MAX_DIGITS = 5;

    private SyslogFrames() {}

    /** Signals input that is not valid syslog framing. */
    static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1L;

        MalformedException(String message) {
            super(message);
        }
    }

    /**
     * Removes and returns the next message without its terminator, or null if it is incomplete.
     *
     * @throws MalformedException if the framing is invalid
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
            throw new MalformedException("frame starts with neither a priority nor a length");
        }
        return counted(input);
    }

    private static @Nullable String untilLineEnd(ByteBuf input) throws MalformedException {
        int length = input.bytesBefore((byte) '\n');
        if (Math.max(length, length < 0 ? input.readableBytes() : 0) > MAX_BYTES) {
            throw new MalformedException("unterminated message exceeds the size limit");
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
                    throw new MalformedException("message too long: " + length + " bytes");
                }
                if (input.readableBytes() <= digits + length) {
                    return null;
                }
                input.skipBytes(digits + 1);
                return withoutLineEnd(input.readCharSequence(length, ISO_8859_1).toString());
            }
            if (next < '0' || next > '9' || digits == MAX_DIGITS) {
                throw new MalformedException("invalid length prefix");
            }
            length = length * 10 + next - '0';
        }
        return null;
    }

    /**
     * Strips the newline that some senders append although the frame already delimits the message.
     */
    static String withoutLineEnd(String message) {
        return message.endsWith("\n") ? message.substring(0, message.length() - 1) : message;
    }
}
