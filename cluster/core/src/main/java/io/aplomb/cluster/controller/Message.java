package io.aplomb.cluster.controller;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A message between nodes, separate from heartbeats and the log. It can be lost when a link fails. */
public sealed interface Message {

    /** Encoded size of a {@link Generation}: type, number, acknowledged state and flags. */
    int GENERATION_BYTES = 1 + 8 + 8 + 1;

    /** Flags of a {@link Generation}. */
    int ALONE = 1;

    int ASKS = 2;

    /** A voter's acknowledgement to the leader that it no longer grants leases to a session. @param bar which revocation of the session is acknowledged @param remainingMs how long its last grant remains valid; a negative value is the time since it expired */
    record Barred(String node, long session, int bar, long remainingMs) implements Message {}

    /** The sender's generation, sent to each connected node. @param number the generation ({@link Membership#generation}) @param alone whether the sender is its only voter @param heard the last {@link #standing} received from the receiver; 0 for none @param asks whether the receiver has yet to acknowledge this message */
    record Generation(long number, boolean alone, long heard, boolean asks) implements Message {

        /** Returns {@code number} and {@code alone} packed into one value. */
        long standing() {
            return standing(number, alone);
        }

        static long standing(long number, boolean alone) {
            return number << 1 | (alone ? 1 : 0);
        }
    }

    /** Encodes this message. */
    default byte[] encode() {
        return switch (this) {
            case Barred barred -> {
                byte[] node = barred.node().getBytes(StandardCharsets.UTF_8);
                yield ByteBuffer.allocate(1 + 8 + 4 + 8 + node.length)
                        .put((byte) 1)
                        .putLong(barred.session())
                        .putInt(barred.bar())
                        .putLong(barred.remainingMs())
                        .put(node)
                        .array();
            }
            case Generation(long number, boolean alone, long heard, boolean asks) ->
                    ByteBuffer.allocate(GENERATION_BYTES)
                            .put((byte) 2)
                            .putLong(number)
                            .putLong(heard)
                            .put((byte) ((alone ? ALONE : 0) | (asks ? ASKS : 0)))
                            .array();
        };
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    static @Nullable Message decode(byte[] octets) {
        if (octets.length == GENERATION_BYTES && octets[0] == 2) {
            ByteBuffer in = ByteBuffer.wrap(octets, 1, octets.length - 1);
            long number = in.getLong();
            long heard = in.getLong();
            byte flags = in.get();
            return new Generation(number, (flags & ALONE) != 0, heard, (flags & ASKS) != 0);
        }
        if (octets.length < 22 || octets[0] != 1) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(octets, 1, octets.length - 1);
        long session = in.getLong();
        int bar = in.getInt();
        long remaining = in.getLong();
        String node = StandardCharsets.UTF_8.decode(in).toString();
        return new Barred(node, session, bar, remaining);
    }
}
