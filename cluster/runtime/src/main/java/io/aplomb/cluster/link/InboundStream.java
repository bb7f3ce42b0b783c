package io.aplomb.cluster.link;

import java.io.ByteArrayOutputStream;
import java.util.Optional;

/**
 * Reassembles the messages of one node from chunks, in order and exactly once. Does no I/O. Not
 * thread-safe.
 */
final class InboundStream {

    private final int messageBytes;
    private final ByteArrayOutputStream partial = new ByteArrayOutputStream();
    private long expected;

    InboundStream(int messageBytes) {
        this.messageBytes = messageBytes;
    }

    /** Returns the number of the next expected chunk. */
    long expected() {
        return expected;
    }

    /**
     * Accepts a chunk. A duplicate that already arrived over another link is ignored.
     *
     * @return the message that the chunk completes, if any
     * @throws LinkProtocolException if an earlier chunk is missing or the message is too long
     */
    Optional<byte[]> accept(LinkFrame.Chunk chunk) throws LinkProtocolException {
        if (chunk.number() < expected) {
            return Optional.empty();
        }
        if (chunk.number() > expected) {
            throw new LinkProtocolException("chunks are missing before " + chunk.number());
        }
        if (partial.size() + chunk.length() > messageBytes) {
            throw new LinkProtocolException("a message of more than " + messageBytes + " bytes");
        }
        expected++;
        partial.write(chunk.bytes(), chunk.from(), chunk.length());
        if (!chunk.last()) {
            return Optional.empty();
        }
        byte[] message = partial.toByteArray();
        partial.reset();
        return Optional.of(message);
    }

    /** Resets the stream. */
    void clear() {
        partial.reset();
        expected = 0;
    }
}
