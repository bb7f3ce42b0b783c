package io.aplomb.balancer.transport;

/**
 * Cached monotonic time of one loop, read once per round. As in HAProxy, all events from one poll
 * share a timestamp. A request reads the time about ten times, and the system clock has a cost.
 *
 * <p>Confined to one event loop, except that any thread may read the steps and the thread ID.
 */
final class LoopClock {

    private boolean cached;
    private long nowNs;
    private int steps;
    private volatile int threadId;

    /** Returns the value of {@link System#nanoTime} cached for this round. */
    long nowNs() {
        if (!cached) {
            nowNs = System.nanoTime();
            cached = true;
        }
        return nowNs;
    }

    /** Records that the loop makes progress, however long its round takes. */
    void step() {
        steps++;
    }

    void runsOn(int kernelThreadId) {
        threadId = kernelThreadId;
    }

    int threadId() {
        return threadId;
    }

    int steps() {
        return steps;
    }

    void startRound() {
        step();
        cached = false;
    }
}
