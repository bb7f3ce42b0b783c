package io.aplomb.balancer.protocol.http2;

/**
 * Limit on the unproductive work that a client can cause (RFC 9113 section 10.5). Uses two token
 * buckets, refilled by time and by useful traffic. Performs no I/O.
 */
final class FloodGuard {

    /** Twice the number of streams that a browser can cancel when it leaves a page. */
    static final int RESET_BURST = 200;

    static final int FRAME_BURST = 1_000;

    private static final int MS_PER_RESET = 150;
    private static final int MS_PER_FRAME = 10;

    /** Covers the frame itself and the PING or PRIORITY frames that clients send with it. */
    private static final int FRAMES_PER_PROGRESS = 4;

    private final Bucket resets;
    private final Bucket frames;

    FloodGuard(long nowMs) {
        resets = new Bucket(RESET_BURST, MS_PER_RESET, nowMs);
        frames = new Bucket(FRAME_BURST, MS_PER_FRAME, nowMs);
    }

    /** Records a stream reset that the client sent or provoked. */
    void reset(long nowMs) {
        resets.take(nowMs);
    }

    /** Records a received frame. */
    void frame(long nowMs) {
        frames.take(nowMs);
    }

    /** Records that a stream was opened or body bytes were transferred in either direction. */
    void progress() {
        frames.refill(FRAMES_PER_PROGRESS);
    }

    /** Records that a stream received its complete response. */
    void served() {
        resets.refill(1);
    }

    boolean isFlooded(long nowMs) {
        return resets.isOverdrawn(nowMs) || frames.isOverdrawn(nowMs);
    }

    /** Token bucket, represented by the time at which it will be full again. */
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

        void refill(int tokens) {
            fullAtMs -= tokens * tokenMs;
        }

        boolean isOverdrawn(long nowMs) {
            return fullAtMs - nowMs > capacityMs;
        }
    }
}
