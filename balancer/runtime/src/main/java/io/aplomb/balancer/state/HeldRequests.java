package io.aplomb.balancer.state;

import io.aplomb.balancer.model.HoldLimits;
import org.jspecify.annotations.Nullable;

/**
 * Accounting of the requests that a backend holds until a server is up ({@code option hold}).
 * Thread-safe.
 */
public final class HeldRequests {

    private volatile @Nullable HoldLimits limits;
    private int requests;
    private long bytes;

    /**
     * Creates the accounting.
     *
     * @param limits null if requests are not held
     */
    HeldRequests(@Nullable HoldLimits limits) {
        this.limits = limits;
    }

    /** Returns the limits, or null if requests are not held. */
    public @Nullable HoldLimits limits() {
        return limits;
    }

    /** Sets the limits once a backend without servers has gained one. */
    void limits(@Nullable HoldLimits newLimits) {
        limits = newLimits;
    }

    /**
     * Admits a request of the given size if the limits allow it. An admitted request must call
     * {@link #leave}.
     */
    public synchronized boolean enter(long size) {
        if (limits == null
                || requests >= limits.maxRequests()
                || bytes + size > limits.maxBytes()) {
            return false;
        }
        requests++;
        bytes += size;
        return true;
    }

    /** Releases a request of the given size. */
    public synchronized void leave(long size) {
        requests--;
        bytes -= size;
    }

    /** Returns the number of held requests. */
    public synchronized int requests() {
        return requests;
    }
}
