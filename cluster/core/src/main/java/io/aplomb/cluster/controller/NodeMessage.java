package io.aplomb.cluster.controller;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A message between nodes, separate from heartbeats and the log. It can be lost when a link fails.
 */
public sealed interface NodeMessage {

    /** Encoded size of a {@link Generation}: type, number, acknowledged state and flags. */
    int GENERATION_BYTES = 1 + 8 + 8 + 1;

    /** Flags of a {@link Generation}. */
    int ALONE = 1;

    int NEEDS_ACK = 2;

    /**
     * A voter's acknowledgement to the leader that it no longer grants leases to a session.
     *
     * @param revocation which revocation of the session is acknowledged
     * @param remainingMs how long its last grant remains valid; a negative value is the time since
     *     it expired
     */
    record RevocationAck(String node, long session, int revocation, long remainingMs)
            implements NodeMessage {}

    /**
     * The sender's generation, sent to each connected node.
     *
     * @param number the generation ({@link Membership#generation})
     * @param alone whether the sender is its only voter
     * @param acknowledged the last {@link #packedState} received from the receiver; 0 for none
     * @param needsAck whether the receiver has yet to acknowledge this message
     */
    record Generation(long number, boolean alone, long acknowledged, boolean needsAck)
            implements NodeMessage {

        /** Returns {@code number} and {@code alone} packed into one value. */
        long packedState() {
            return packedState(number, alone);
        }

        static long packedState(long number, boolean alone) {
            return number << 1 | (alone ? 1 : 0);
        }
    }

    /** Encodes this message. */
    default byte[] encode() {
        return switch (this) {
            case RevocationAck ack -> {
                byte[] node = ack.node().getBytes(StandardCharsets.UTF_8);
                yield ByteBuffer.allocate(1 + 8 + 4 + 8 + node.length)
                        .put((byte) 1)
                        .putLong(ack.session())
                        .putInt(ack.revocation())
                        .putLong(ack.remainingMs())
                        .put(node)
                        .array();
            }
            case Generation(long number, boolean alone, long acknowledged, boolean needsAck) ->
                    ByteBuffer.allocate(GENERATION_BYTES)
                            .put((byte) 2)
                            .putLong(number)
                            .putLong(acknowledged)
                            .put((byte) ((alone ? ALONE : 0) | (needsAck ? NEEDS_ACK : 0)))
                            .array();
        };
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    static @Nullable NodeMessage decode(byte[] bytes) {
        if (bytes.length == GENERATION_BYTES && bytes[0] == 2) {
            ByteBuffer in = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
            long number = in.getLong();
            long acknowledged = in.getLong();
            byte flags = in.get();
            return new Generation(
                    number, (flags & ALONE) != 0, acknowledged, (flags & NEEDS_ACK) != 0);
        }
        if (bytes.length < 22 || bytes[0] != 1) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
        long session = in.getLong();
        int revocation = in.getInt();
        long remaining = in.getLong();
        String node = StandardCharsets.UTF_8.decode(in).toString();
        return new RevocationAck(node, session, revocation, remaining);
    }
}
