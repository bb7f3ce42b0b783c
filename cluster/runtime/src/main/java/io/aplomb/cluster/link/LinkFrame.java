package io.aplomb.cluster.link;

import io.aplomb.base.Check;

/** A frame sent over a link, inside TLS. */
sealed interface LinkFrame {

    /** The first frame that each end sends on a connection. */
    record Hello(int link, long incarnation, long session) implements LinkFrame {
        public Hello {
            Check.argument(link >= 0 && link < Peer.MAX_LINKS, "invalid link number " + link);
        }
    }

    /**
     * A keepalive.
     *
     * @param ready whether the sender is willing to consider the receiver up
     * @param sequence the keepalive number on this connection, starting at 1
     * @param echo the sequence number of the latest keepalive received on this connection, or 0 for
     *     none
     * @param echoAgeUs the time since that keepalive was received
     * @param expected the number of the next chunk expected, which acknowledges all earlier ones
     */
    record Keepalive(boolean ready, long sequence, long echo, int echoAgeUs, long expected)
            implements LinkFrame {}

    /**
     * A fragment of a message.
     *
     * @param number the sequence number, which starts at 0 when the nodes become up to each other
     * @param last whether this fragment completes the message
     * @param from the offset of the fragment in {@code bytes}
     * @param bytes the whole message when sending, or only the fragment when received
     */
    record Chunk(long number, boolean last, byte[] bytes, int from, int length)
            implements LinkFrame {

        /**
         * Maximum chunk size. A chunk fits in one TLS record, and a keepalive waits behind at most
         * one chunk.
         */
        static final int MAX_BYTES = 8 << 10;

        public Chunk {
            Check.argument(length >= 0 && length <= MAX_BYTES, "invalid chunk length " + length);
            Check.argument(from >= 0 && from + length <= bytes.length, "chunk out of bounds");
        }
    }

    /** The sender is closing this link because it has received nothing on it. */
    record Unheard() implements LinkFrame {}

    /** The sender is leaving. */
    record Goodbye() implements LinkFrame {}
}
