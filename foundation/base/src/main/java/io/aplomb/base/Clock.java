package io.aplomb.base;

/** Source of time: the system clock in production, a virtual clock in tests. Thread-safe. */
public interface Clock {

    /**
     * Returns nanoseconds since an arbitrary origin. The value never decreases; use it for
     * durations and deadlines.
     */
    long monotonicNs();

    /** Returns {@link #monotonicNs} in milliseconds. */
    default long monotonicMs() {
        return Math.floorDiv(monotonicNs(), 1_000_000);
    }

    /**
     * Returns milliseconds since 1970-01-01T00:00:00Z. The value may jump; use it for timestamps
     * shown to users or sent to peers.
     */
    long wallMs();
}
