package io.aplomb.balancer.protocol.http2;

/**
 * Bounds the work that a client can cause without being served (RFC 9113 section 10.5), by two
 * token buckets which time and useful traffic refill. Pure.
 */
final class FloodGuard {

    /** Twice what a browser can cancel when it leaves a page. */
    static final int RESET_BURST = 200;

    static final int FRAME_BURST = 1_000;

    private static final int MS_PER_RESET = 150;
    private static final int MS_PER_FRAME = 10;

    /** The frame itself, and the PING or PRIORITY that clients send along with it. */
    private static final int FRAMES_PER_PROGRESS = 4;

    private final Bucket resets;
    private final Bucket frames;

    FloodGuard(long nowMs) {
        resets = new Bucket(RESET_BURST, MS_PER_RESET, nowMs);
        frames = new Bucket(FRAME_BURST, MS_PER_FRAME, nowMs);
    }

    /** The client has reset a stream, or made us reset one. */
    void reset(long nowMs) {
        resets.take(nowMs);
    }

    /** A frame has come. */
    void frame(long nowMs) {
        frames.take(nowMs);
    }

    /** A stream has begun, or bytes of a body have passed in either direction. */
    void progress() {
        frames.give(FRAMES_PER_PROGRESS);
    }

    /** A stream has got its whole response. */
    void served() {
        resets.give(1);
    }

    boolean isFlooded(long nowMs) {
        return resets.isOverdrawn(nowMs) || frames.isOverdrawn(nowMs);
    }

    /** Kept as the time at which it will be full again. */
    private static final class Bucket {
        private final long capacityMs;
        private final long tokenMs;
        private long fullAtMs;

        Bucket(int tokens, long tokenMs, long nowMs) {
            this.capacityMs = tokens * tokenMs;
            this.tokenMs = tokenMs;
            this.fullAtMs = nowMs;
        }

        void take(long nowMs) {
            fullAtMs = Math.max(fullAtMs, nowMs) + tokenMs;
        }

        void give(int tokens) {
            fullAtMs -= tokens * tokenMs;
        }

        boolean isOverdrawn(long nowMs) {
            return fullAtMs - nowMs > capacityMs;
        }
    }
}
