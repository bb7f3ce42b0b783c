package io.aplomb.cluster.store;

import io.aplomb.cluster.store.proto.StoreProto;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Content of a snapshot file: the client sessions and the state machine, compressed and protected
 * by a checksum.
 */
record Snapshot(byte[] sessions, byte[] machine) {
    private static final int MAGIC = 0x41504c32; // APL2
    private static final int CRC_AT = Integer.BYTES;
    private static final int HEAD_LENGTH = 2 * Integer.BYTES;

    byte[] encode() {
        byte[] body =
                StoreProto.Snapshot.newBuilder()
                        .setSessions(Payloads.pack(sessions))
                        .setMachine(Payloads.pack(machine))
                        .build()
                        .toByteArray();
        ByteBuffer out =
                ByteBuffer.allocate(HEAD_LENGTH + body.length).putInt(MAGIC).putInt(0).put(body);
        return out.putInt(CRC_AT, crc(out.array())).array();
    }

    /**
     * Decodes a snapshot.
     *
     * @throws IOException if the data is damaged
     */
    static Snapshot decode(byte[] encoded) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        if (encoded.length < HEAD_LENGTH || in.getInt() != MAGIC || in.getInt() != crc(encoded)) {
            throw new IOException("the snapshot is damaged");
        }
        StoreProto.Snapshot it = StoreProto.Snapshot.parseFrom(in);
        return new Snapshot(Payloads.unpack(it.getSessions()), Payloads.unpack(it.getMachine()));
    }

    /** Returns the CRC of everything after the checksum field. */
    private static int crc(byte[] encoded) {
        CRC32C checksum = new CRC32C();
        checksum.update(encoded, HEAD_LENGTH, encoded.length - HEAD_LENGTH);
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
