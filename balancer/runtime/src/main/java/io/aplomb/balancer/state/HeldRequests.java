package io.aplomb.balancer.state;

import io.aplomb.balancer.model.Holding;
import org.jspecify.annotations.Nullable;

/**
 * The room a backend has for requests that wait until a server is up ({@code option hold}). Any
 * thread.
 */
public final class HeldRequests {

    private volatile @Nullable Holding limits;
    private int requests;
    private long bytes;

    /**
     * @param limits null where nothing is held
     */
    HeldRequests(@Nullable Holding limits) {
        this.limits = limits;
    }

    /** The limits, null where nothing is held. */
    public @Nullable Holding limits() {
        return limits;
    }

    /** A backend that had no server has got one. */
    void limits(@Nullable Holding newLimits) {
        limits = newLimits;
    }

    /** Takes a request of that size in, if there is room; it must {@link #leave} again. */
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

    /** Lets a request of that size go. */
    public synchronized void leave(long size) {
        requests--;
        bytes -= size;
    }

    /** How many wait now. */
    public synchronized int requests() {
        return requests;
    }
}
