package io.aplomb.balancer.upstream.resilience;

/** Time credit that enforces a minimum transfer rate. Waiting for the peer consumes credit, and each transferred byte adds some. The credit is capped, so that a fast start cannot cover an endless trickle. Not thread-safe. */
public final class RateCredit {
    /** Socket buffers and flow-control windows make steady progress appear in steps of up to this size. */
    private static final int BURST_BYTES = 128 << 10;

    private final double msPerByte;
    private final double mostMs;
    private double leftMs;

    /** Creates a credit for a positive rate, which the peer may lag behind by the grace period. */
    public RateCredit(int bytesPerSecond, long graceMs) {
        this.msPerByte = 1_000.0 / bytesPerSecond;
        this.mostMs = graceMs + BURST_BYTES * msPerByte;
        this.leftMs = (double) graceMs;
    }

    /** Adds credit for bytes that the peer has sent or received. */
    public void transferred(int bytes) {
        leftMs = Math.min(mostMs, leftMs + bytes * msPerByte);
    }

    /** Deducts time spent waiting for the peer and returns whether the credit covers it. */
    public boolean spend(int waitedMs) {
        leftMs -= waitedMs;
        return leftMs >= 0;
    }
}
