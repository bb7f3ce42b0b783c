package io.aplomb.balancer.upstream.resilience;

/**
 * Time credit that enforces a minimum transfer rate. Waiting for the peer consumes credit, and each
 * transferred byte adds some. The credit is capped, so that a fast start cannot cover an endless
 * trickle. Not thread-safe.
 */
public final class RateCredit {
    /**
     * Socket buffers and flow-control windows make steady progress appear in steps of up to this
     * size.
     */
    private static final int BURST_BYTES = 128 << 10;

    private final double msPerByte;
    private final double maxMs;
    private double remainingMs;

    /** Creates a credit for a positive rate, which the peer may lag behind by the grace period. */
    public RateCredit(int bytesPerSecond, long graceMs) {
        this.msPerByte = 1_000.0 / bytesPerSecond;
        this.maxMs = graceMs + BURST_BYTES * msPerByte;
        this.remainingMs = (double) graceMs;
    }

    /** Adds credit for bytes that the peer has sent or received. */
    public void transferred(int bytes) {
        remainingMs = Math.min(maxMs, remainingMs + bytes * msPerByte);
    }

    /** Deducts time spent waiting for the peer and returns whether the credit covers it. */
    public boolean spend(int waitedMs) {
        remainingMs -= waitedMs;
        return remainingMs >= 0;
    }
}
