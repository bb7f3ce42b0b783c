package io.aplomb.balancer.protocol.http1;

/**
 * Estimate of how many connections to a server one loop needs, based on peak concurrent use. It
 * rises immediately, and falls halfway to the recent peak at each purge (manual 5.2
 * "pool-purge-delay"). Not thread-safe.
 */
final class ConnectionDemand {

    private int used;
    private int peak;
    private int estimate;

    void acquired() {
        used++;
        peak = Math.max(peak, used);
        estimate = Math.max(estimate, used);
    }

    void released() {
        used--;
    }

    /** Returns the peak concurrent use since the last purge. */
    int peak() {
        return peak;
    }

    int estimate() {
        return estimate;
    }

    /** Returns how many of the idle connections are not needed; negative if there are too few. */
    int surplus(int idle) {
        return used + idle - estimate;
    }

    /** Starts a new period and returns how many idle connections to close. */
    int purge(int idle) {
        int surplus = surplus(idle);
        estimate = (estimate + peak) / 2;
        peak = used;
        return surplus <= 0 ? 0 : Math.min(idle, Math.ceilDiv(surplus, 2) + 1);
    }
}
