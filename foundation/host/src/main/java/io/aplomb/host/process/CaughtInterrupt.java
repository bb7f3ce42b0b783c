package io.aplomb.host.process;

/**
 * A period in which the first SIGINT is only recorded, so that a command can ask what to do. A
 * second one has its usual effect. Thread-safe.
 */
public final class CaughtInterrupt implements AutoCloseable {
    private final Runnable restore;
    private boolean arrived;

    /** Begins the period. */
    public CaughtInterrupt() {
        synchronized (this) {
            restore = JavaSignal.handle("INT", this::record);
        }
    }

    private synchronized void record() {
        arrived = true;
        restore.run();
    }

    /** Returns whether the signal has arrived since the last call. */
    public synchronized boolean take() {
        boolean result = arrived;
        arrived = false;
        return result;
    }

    /** Ends the period. */
    @Override
    public void close() {
        restore.run();
    }
}
