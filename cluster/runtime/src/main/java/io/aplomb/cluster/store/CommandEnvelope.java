package io.aplomb.cluster.store;

import io.aplomb.cluster.store.proto.StoreProto;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Log wrapper around a command that ensures that a command sent twice is applied once (Ongaro,
 * "Consensus: Bridging Theory and Practice", 6.3).
 *
 * @param session the client session; {@link #NEW_SESSION} opens a session, and {@link #MARK} only
 *     obtains a log index
 * @param sequence the command's sequence number within its session
 * @param settled the submitter will not resend any command with a lower sequence number
 */
record CommandEnvelope(long session, long sequence, long settled, byte[] command) {
    static final long NEW_SESSION = 0;
    static final long MARK = -1;

    byte[] encode() {
        return StoreProto.CommandEnvelope.newBuilder()
                .setSession(session)
                .setSequence(sequence)
                .setSettled(settled)
                .setCommand(Payloads.pack(command))
                .build()
                .toByteArray();
    }

    /**
     * Decodes an envelope.
     *
     * @throws IllegalArgumentException if the data is malformed
     */
    static CommandEnvelope decode(ByteBuffer buffer) {
        try {
            StoreProto.CommandEnvelope it = StoreProto.CommandEnvelope.parseFrom(buffer);
            return new CommandEnvelope(
                    it.getSession(),
                    it.getSequence(),
                    it.getSettled(),
                    Payloads.unpack(it.getCommand()));
        } catch (IOException malformed) {
            throw new IllegalArgumentException(
                    "a log entry is malformed: " + malformed.getMessage(), malformed);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CommandEnvelope that
                && session == that.session
                && sequence == that.sequence
                && settled == that.settled
                && Arrays.equals(command, that.command);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(session * 31 + sequence);
    }
}
