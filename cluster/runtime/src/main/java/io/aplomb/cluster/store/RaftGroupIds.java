package io.aplomb.cluster.store;

import io.aplomb.base.hash.Digest;
import java.nio.ByteBuffer;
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
        ByteBuffer digest = ByteBuffer.wrap(Digest.SHA_256.of(clusterId));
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
}
