package io.aplomb.cluster.store;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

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

    private static final byte PLAIN = 1;
    private static final byte DEFLATED = 2;
    private static final int HEAD_LENGTH = 1 + 3 * Long.BYTES + Integer.BYTES;

    /** Minimum size for compression. Smaller commands gain too little. */
    private static final int DEFLATED_FROM = 4096;

    byte[] encode() {
        byte[] body = command.length < DEFLATED_FROM ? command : deflate(command);
        boolean smaller = body.length < command.length;
        byte[] written = smaller ? body : command;
        return ByteBuffer.allocate(HEAD_LENGTH + written.length)
                .put(smaller ? DEFLATED : PLAIN)
                .putLong(session)
                .putLong(sequence)
                .putLong(settled)
                .putInt(command.length)
                .put(written)
                .array();
    }

    static CommandEnvelope decode(ByteBuffer buffer) {
        byte form = buffer.get();
        long session = buffer.getLong();
        long sequence = buffer.getLong();
        long settled = buffer.getLong();
        int length = buffer.getInt();
        byte[] body = new byte[buffer.remaining()];
        buffer.get(body);
        byte[] command =
                switch (form) {
                    case PLAIN -> body;
                    case DEFLATED -> inflate(body, length);
                    default ->
                            throw new IllegalArgumentException("unknown command encoding " + form);
                };
        return new CommandEnvelope(session, sequence, settled, command);
    }

    static byte[] deflate(byte[] plain) {
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
            deflater.setInput(plain);
            deflater.finish();
            ByteArrayOutputStream out = new ByteArrayOutputStream(plain.length / 4 + 64);
            byte[] part = new byte[8192];
            while (!deflater.finished()) {
                out.write(part, 0, deflater.deflate(part));
            }
            return out.toByteArray();
        }
    }

    static byte[] inflate(byte[] deflated, int length) {
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(deflated);
            byte[] plain = new byte[length];
            int at = 0;
            while (at < length) {
                int more = inflater.inflate(plain, at, length - at);
                if (more == 0) {
                    break;
                }
                at += more;
            }
            if (at != length) {
                throw new IllegalArgumentException("a command is shorter than its declared length");
            }
            return plain;
        } catch (DataFormatException broken) {
            throw new IllegalArgumentException("cannot decompress a command", broken);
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
