package io.aplomb.balancer.upstream.balance;

import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * Input of one server selection: the key to hash, the server to avoid, the time and a random
 * generator.
 *
 * <p>Mutable and confined to one event loop, which reuses it through {@link #reset} so that a
 * selection allocates nothing. The key is not copied and must remain unchanged until {@link
 * Balancer#pick} returns.
 */
public final class Selection {

    private static final byte[] EMPTY = {};
    private static final int NO_KEY = -1;
    private static final int NO_SERVER = 0;

    private final RandomGenerator random;
    private byte[] key = EMPTY;
    private int keyOffset;
    private int keyLength = NO_KEY;
    private int avoidedId = NO_SERVER;
    private long nowMs;

    /**
     * Creates a selection with the generator for {@code balance random}. Tests pass a seeded one.
     */
    public Selection(RandomGenerator random) {
        this.random = random;
    }

    /** Starts a new selection with no key and no server to avoid. */
    public Selection reset(long nowMs) {
        this.nowMs = nowMs;
        key = EMPTY;
        keyOffset = 0;
        keyLength = NO_KEY;
        avoidedId = NO_SERVER;
        return this;
    }

    /** Sets the bytes to hash. Without a key, hash algorithms fall back to round robin. */
    public Selection key(byte[] bytes, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        key = bytes;
        keyOffset = offset;
        keyLength = length;
        return this;
    }

    /** Sets the bytes to hash. */
    public Selection key(byte[] bytes) {
        return key(bytes, 0, bytes.length);
    }

    /** Sets the range of bytes to hash, unless the range is absent. */
    public Selection key(byte[] bytes, KeyRange range) {
        return range.isPresent() ? key(bytes, range.offset(), range.length()) : this;
    }

    /** Sets the server that a redispatched request should avoid. */
    public Selection avoid(Candidate server) {
        avoidedId = server.id();
        return this;
    }

    boolean hasKey() {
        return keyLength != NO_KEY;
    }

    byte[] keyBytes() {
        return key;
    }

    int keyOffset() {
        return keyOffset;
    }

    int keyLength() {
        return keyLength;
    }

    boolean avoids(Candidate server) {
        return server.id() == avoidedId;
    }

    RandomGenerator random() {
        return random;
    }

    long nowMs() {
        return nowMs;
    }
}
