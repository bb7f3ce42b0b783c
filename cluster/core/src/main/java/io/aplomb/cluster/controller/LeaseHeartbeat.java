package io.aplomb.cluster.controller;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The lease fields of a heartbeat.
 *
 * @param sentNs the send time on the sender's monotonic clock
 * @param session the session for which the sender requests a grant; 0 for none
 * @param grantNs the {@code sentNs} of the receiver's heartbeat that this grant answers; 0 if there
 *     is no grant
 * @param grantMs how long the grant is valid, counted from {@code grantNs}
 * @param grantSession the receiver's session that the grant is for
 */
public record LeaseHeartbeat(
        long sentNs, long session, long grantNs, int grantMs, long grantSession) {

    /** The encoded length in bytes. */
    public static final int LENGTH = 1 + 8 * 4 + 4;

    private static final byte FORMAT = 1;

    /** Encodes this heartbeat. */
    public byte[] encode() {
        return ByteBuffer.allocate(LENGTH)
                .put(FORMAT)
                .putLong(sentNs)
                .putLong(session)
                .putLong(grantNs)
                .putInt(grantMs)
                .putLong(grantSession)
                .array();
    }

    /** Decodes a heartbeat, or returns null if the bytes are malformed. */
    public static @Nullable LeaseHeartbeat decode(byte[] bytes) {
        if (bytes.length != LENGTH || bytes[0] != FORMAT) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, 1, LENGTH - 1);
        return new LeaseHeartbeat(
                in.getLong(), in.getLong(), in.getLong(), in.getInt(), in.getLong());
    }
}
