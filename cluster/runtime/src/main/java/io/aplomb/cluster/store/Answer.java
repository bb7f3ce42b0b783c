package io.aplomb.cluster.store;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Result that the state machine returns to the submitter: the outcome and the command's reply. */
record Answer(Kind kind, byte[] reply) {
    enum Kind {
        /** Applied, either now or on its first submission. */
        DONE,
        /** Not applied, because the session has expired or never existed. */
        NO_SESSION,
        /** Not applied, because the submitter had already settled this sequence number. */
        SETTLED
    }

    private static final Kind[] KINDS = Kind.values();
    private static final byte[] NOTHING = {};

    static Answer done(byte[] reply) {
        return new Answer(Kind.DONE, reply);
    }

    static Answer without(Kind kind) {
        return new Answer(kind, NOTHING);
    }

    byte[] encode() {
        return ByteBuffer.allocate(1 + reply.length).put((byte) kind.ordinal()).put(reply).array();
    }

    static Answer decode(byte[] octets) {
        return new Answer(KINDS[octets[0]], Arrays.copyOfRange(octets, 1, octets.length));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Answer that
                && kind == that.kind
                && Arrays.equals(reply, that.reply);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(reply);
    }
}
