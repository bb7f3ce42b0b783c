package io.aplomb.balancer.protocol.http1;

/**
 * How many connections to a server a loop needs: the most that were in use at a time. The estimate
 * rises at once, and falls half the way at each purge (manual 5.2 "pool-purge-delay"). Pure.
 */
final class ConnectionNeed {

    private int used;
    private int peak;
    private int estimate;

    void taken() {
        used++;
        peak = Math.max(peak, used);
        estimate = Math.max(estimate, used);
    }

    void released() {
        used--;
    }

    /** Most in use at a time since the last purge. */
    int peak() {
        return peak;
    }

    int estimate() {
        return estimate;
    }

    /** How many of so many idle connections are not needed; negative where some lack. */
    int surplus(int idle) {
        return used + idle - estimate;
    }

    /** Begins a new period; returns how many of the idle ones are to be closed. */
    int purge(int idle) {
        int surplus = surplus(idle);
        estimate = (estimate + peak) / 2;
        peak = used;
        return surplus <= 0 ? 0 : Math.min(idle, Math.ceilDiv(surplus, 2) + 1);
    }
}
