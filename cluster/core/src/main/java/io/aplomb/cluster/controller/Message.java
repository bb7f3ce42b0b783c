package io.aplomb.cluster.controller;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** What nodes say to each other beside beats and the log. May get lost with a link. */
public sealed interface Message {

    /** Kind, number, what was heard, flags. */
    int GENERATION_BYTES = 1 + 8 + 8 + 1;

    /** Flags of a {@link Generation}. */
    int ALONE = 1;

    int ASKS = 2;

    /**
     * A voter to its leader: a session gets no voice of it any more.
     *
     * @param bar which bar of the session is answered
     * @param remainingMs how long the last voice it gave still counts, in milliseconds; negative
     *     for as long as it has not counted any more
     */
    record Barred(String node, long session, int bar, long remainingMs) implements Message {}

    /**
     * To a node that is there: how often the group of voters was made anew, as far as the sender
     * knows.
     *
     * @param number the generation ({@link Membership#generation})
     * @param alone whether the sender is its only voter
     * @param heard the {@link #standing} that the receiver told last; 0 for none
     * @param asks whether the receiver has yet to say that it has heard this
     */
    record Generation(long number, boolean alone, long heard, boolean asks) implements Message {

        /** Number and whether alone, in one. */
        long standing() {
            return standing(number, alone);
        }

        static long standing(long number, boolean alone) {
            return number << 1 | (alone ? 1 : 0);
        }
    }

    /** Its octets. */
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

    /** That of octets, or null where they are none. */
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
