package io.aplomb.cluster.agent;

import java.util.concurrent.TimeUnit;

/** Timer that aborts a run on timeout, first asking it to terminate and then killing it. Closing it cancels the timer. */
final class TimeLimit implements AutoCloseable {

    private final Thread thread;
    private volatile boolean over;

    TimeLimit(Interruption interruption, long limitMs) {
        this.thread = Thread.ofVirtual().start(() -> await(interruption, limitMs));
    }

    private void await(Interruption interruption, long limitMs) {
        try {
            TimeUnit.MILLISECONDS.sleep(limitMs);
            over = true;
            interruption.end(false);
            TimeUnit.MILLISECONDS.sleep(OperationSchedule.GRACE_MS);
            interruption.end(true);
        } catch (InterruptedException inTime) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the timeout has expired. */
    boolean isOver() {
        return over;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
