package io.aplomb.cluster.agent;

import java.util.concurrent.TimeUnit;

/**
 * Timer that aborts a run on timeout, first asking it to terminate and then killing it. Closing it
 * cancels the timer.
 */
final class TimeLimit implements AutoCloseable {

    private final Thread thread;
    private volatile boolean expired;

    TimeLimit(Interruption interruption, long timeoutMs) {
        this.thread = Thread.ofVirtual().start(() -> await(interruption, timeoutMs));
    }

    private void await(Interruption interruption, long timeoutMs) {
        try {
            TimeUnit.MILLISECONDS.sleep(timeoutMs);
            expired = true;
            interruption.abort(false);
            TimeUnit.MILLISECONDS.sleep(OperationSchedule.GRACE_MS);
            interruption.abort(true);
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the timeout has expired. */
    boolean isExpired() {
        return expired;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
