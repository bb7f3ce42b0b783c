package io.aplomb.balancer.transport;

/**
 * Cached monotonic time of one loop, read once per round. As in HAProxy, all events from one poll
 * share a timestamp. A request reads the time about ten times, and the system clock has a cost.
 *
 * <p>Confined to one event loop.
 */
final class LoopClock {

    private boolean cached;
    private long nowNs;

    /** Returns the value of {@link System#nanoTime} cached for this round. */
    long nowNs() {
        if (!cached) {
            nowNs = System.nanoTime();
            cached = true;
        }
        return nowNs;
    }

    void startRound() {
        cached = false;
    }
}
