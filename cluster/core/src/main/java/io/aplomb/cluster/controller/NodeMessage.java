package io.aplomb.cluster.controller;

import org.jspecify.annotations.Nullable;

/**
 * A message between nodes, separate from heartbeats and the log. It can be lost when a link fails.
 */
public sealed interface NodeMessage {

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
        return NodeMessageCodec.encode(this);
    }

    /** Decodes a message, or returns null if it is malformed or of an unknown kind. */
    static @Nullable NodeMessage decode(byte[] bytes) {
        return NodeMessageCodec.decode(bytes);
    }
}
