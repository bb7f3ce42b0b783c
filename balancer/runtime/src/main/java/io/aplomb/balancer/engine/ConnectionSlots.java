package io.aplomb.balancer.engine;

import io.aplomb.balancer.state.Gauge;
import org.jspecify.annotations.Nullable;

/**
 * Process-wide limit on one kind of connection, with a flag for waiting connections. Thread-safe.
 */
final class ConnectionSlots {

    private final Gauge connections = new Gauge();
    private volatile int limit;
    private volatile boolean hasWaiters;
    private volatile @Nullable Runnable whenEmpty;

    Gauge connections() {
        return connections;
    }

    /** Returns the limit, or 0 if unlimited. */
    int limit() {
        return limit;
    }

    void limit(int newLimit) {
        limit = newLimit;
    }

    boolean tryAcquire() {
        if (connections.tryIncrement(limit)) {
            return true;
        }
        hasWaiters = true;
        // A slot may have been released before the waiter flag became visible.
        return connections.tryIncrement(limit);
    }

    void acquire() {
        connections.increment();
    }

    /** Runs the action when the last connection ends, or immediately if there is none. */
    void whenEmpty(Runnable action) {
        whenEmpty = action;
        checkEmpty();
    }

    private void checkEmpty() {
        Runnable action = whenEmpty;
        if (action != null && connections.current() == 0) {
            action.run();
        }
    }

    /** Releases a slot. Returns true if a connection was waiting for one. */
    boolean release() {
        connections.decrement();
        checkEmpty();
        if (hasWaiters) {
            hasWaiters = false;
            return true;
        }
        return false;
    }
}
