package io.aplomb.cluster.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Raft group IDs, made of 96 bits derived from the cluster ID and a 32-bit generation. Members of
 * different generations ignore each other but can still detect that they belong to the same
 * cluster.
 */
final class RaftGroupIds {
    private static final long LOW_HALF = 0xffff_ffffL;

    private RaftGroupIds() {}

    static UUID id(String clusterId, long generation) {
        if (generation < 1 || generation > LOW_HALF) {
            throw new IllegalArgumentException("invalid generation: " + generation);
        }
        ByteBuffer digest = ByteBuffer.wrap(sha256(clusterId));
        return new UUID(digest.getLong(), (digest.getLong() & ~LOW_HALF) | generation);
    }

    /**
     * Returns the generation of a group of this cluster, or empty if the group belongs to another
     * cluster.
     */
    static OptionalLong generation(String clusterId, UUID group) {
        long generation = group.getLeastSignificantBits() & LOW_HALF;
        return generation >= 1 && id(clusterId, generation).equals(group)
                ? OptionalLong.of(generation)
                : OptionalLong.empty();
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256")
                    .digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
