package io.aplomb.cluster.store;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Content of a snapshot file: the client sessions and the state machine, compressed and protected
 * by a checksum.
 */
record Snapshot(byte[] sessions, byte[] machine) {
    private static final int MAGIC = 0x41504c31; // APL1
    private static final int CRC_AT = Integer.BYTES;
    private static final int HEAD_LENGTH = 4 * Integer.BYTES;

    byte[] encode() {
        ByteBuffer both =
                ByteBuffer.allocate(sessions.length + machine.length).put(sessions).put(machine);
        byte[] deflated = CommandEnvelope.deflate(both.array());
        byte[] out =
                ByteBuffer.allocate(HEAD_LENGTH + deflated.length)
                        .putInt(MAGIC)
                        .putInt(0)
                        .putInt(sessions.length)
                        .putInt(machine.length)
                        .put(deflated)
                        .array();
        ByteBuffer.wrap(out).putInt(CRC_AT, crc(out));
        return out;
    }

    /**
     * Decodes a snapshot.
     *
     * @throws IOException if the data is damaged
     */
    static Snapshot decode(byte[] encoded) throws IOException {
        try {
            ByteBuffer in = ByteBuffer.wrap(encoded);
            int magic = in.getInt();
            int crc = in.getInt();
            int sessionsLength = in.getInt();
            int machineLength = in.getInt();
            byte[] deflated = new byte[in.remaining()];
            in.get(deflated);
            if (magic != MAGIC || crc != crc(encoded)) {
                throw new IOException("the snapshot is damaged");
            }
            byte[] both = CommandEnvelope.inflate(deflated, sessionsLength + machineLength);
            return new Snapshot(
                    Arrays.copyOf(both, sessionsLength),
                    Arrays.copyOfRange(both, sessionsLength, sessionsLength + machineLength));
        } catch (BufferUnderflowException | IllegalArgumentException broken) {
            throw new IOException("the snapshot is damaged", broken);
        }
    }

    /** Returns the CRC of everything after the checksum field. */
    private static int crc(byte[] encoded) {
        CRC32C checksum = new CRC32C();
        checksum.update(encoded, CRC_AT + Integer.BYTES, encoded.length - CRC_AT - Integer.BYTES);
        return (int) checksum.getValue();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Snapshot that
                && Arrays.equals(sessions, that.sessions)
                && Arrays.equals(machine, that.machine);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(machine);
    }
}
