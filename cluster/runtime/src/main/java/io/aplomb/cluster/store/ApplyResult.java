package io.aplomb.cluster.store;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Result that the state machine returns to the submitter: the outcome and the command's reply. */
record ApplyResult(Kind kind, byte[] reply) {
    enum Kind {
        /** Applied, either now or on its first submission. */
        DONE,
        /** Not applied, because the session has expired or never existed. */
        NO_SESSION,
        /** Not applied, because the submitter had already settled this sequence number. */
        SETTLED
    }

    private static final Kind[] KINDS = Kind.values();
    private static final byte[] EMPTY = {};

    static ApplyResult done(byte[] reply) {
        return new ApplyResult(Kind.DONE, reply);
    }

    static ApplyResult withoutReply(Kind kind) {
        return new ApplyResult(kind, EMPTY);
    }

    byte[] encode() {
        return ByteBuffer.allocate(1 + reply.length).put((byte) kind.ordinal()).put(reply).array();
    }

    static ApplyResult decode(byte[] encoded) {
        return new ApplyResult(KINDS[encoded[0]], Arrays.copyOfRange(encoded, 1, encoded.length));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ApplyResult that
                && kind == that.kind
                && Arrays.equals(reply, that.reply);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(reply);
    }
}
