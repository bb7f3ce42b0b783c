package io.aplomb.databases.session;

import io.aplomb.databases.session.Codes.Backend;
import io.aplomb.databases.session.Codes.Frontend;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The division of one direction of a connection into messages. Not thread-safe. */
final class Decoder {
    /** The longest message that is examined whole. Few statements are longer. */
    static final int MAX_MESSAGE_BYTES = 1 << 20;

    /** The part of a message with data that is awaited. The rest is forwarded as it arrives. */
    private static final int MAX_DATA_BYTES = 1 << 16;

    private int missingBytes;

    /** Returns the next message without consuming it, or null if more input is needed. */
    @Nullable Message peek(ByteBuffer input) {
        if (isInsideMessage() || input.remaining() < Message.HEADER_BYTES) {
            return null;
        }
        int start = input.position();
        int length = input.getInt(start + 1);
        if (length < 4) {
            throw new ProtocolViolation("a message has an invalid length");
        }
        byte type = input.get(start);
        // CopyData has the same type in both directions.
        boolean hasData =
                type == Frontend.BIND || type == Backend.DATA_ROW || type == Frontend.COPY_DATA;
        int limit = hasData ? MAX_DATA_BYTES : MAX_MESSAGE_BYTES;
        int wanted = Math.min(length, limit - 1) + 1;
        return input.remaining() < wanted ? null : new Message(input.slice(start, wanted));
    }

    void consume(ByteBuffer input, Message message) {
        input.position(input.position() + message.sizeBytes());
        missingBytes = message.missingBytes();
    }

    boolean isInsideMessage() {
        return missingBytes > 0;
    }

    /** Consumes and returns what has arrived of the rest of a long message. */
    ByteBuffer continuation(ByteBuffer input) {
        int count = Math.min(missingBytes, input.remaining());
        ByteBuffer part = input.slice(input.position(), count);
        input.position(input.position() + count);
        missingBytes -= count;
        return part;
    }
}
