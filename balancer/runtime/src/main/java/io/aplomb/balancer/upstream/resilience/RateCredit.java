package io.aplomb.balancer.upstream.resilience;

/**
 * Whether a transfer keeps a minimum rate: waiting for the peer costs time, each byte buys some
 * back. What can be saved up is bounded, so that a fast start does not pay for an endless trickle.
 * Not thread-safe.
 */
public final class RateCredit {
    /** Socket buffers and flow-control windows show steady progress in steps up to this size. */
    private static final int BURST_BYTES = 128 << 10;

    private final double msPerByte;
    private final double mostMs;
    private double leftMs;

    /** For a rate above zero, behind which the peer may fall by the time of grace. */
    public RateCredit(int bytesPerSecond, long graceMs) {
        this.msPerByte = 1_000.0 / bytesPerSecond;
        this.mostMs = graceMs + BURST_BYTES * msPerByte;
        this.leftMs = (double) graceMs;
    }

    /** The peer has sent or taken so much. */
    public void transferred(int bytes) {
        leftMs = Math.min(mostMs, leftMs + bytes * msPerByte);
    }

    /** The peer was waited for; returns whether its credit covers that. */
    public boolean spend(int waitedMs) {
        leftMs -= waitedMs;
        return leftMs >= 0;
    }
}
