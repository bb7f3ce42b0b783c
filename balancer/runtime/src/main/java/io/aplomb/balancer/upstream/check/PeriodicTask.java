package io.aplomb.balancer.upstream.check;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs a task repeatedly on its own virtual thread until closed. */
final class PeriodicTask implements AutoCloseable {

    private final Runnable work;
    private final LongSupplier delayMs;
    private volatile @Nullable Thread thread;
    private volatile boolean closed;
    private final AtomicLong dueNs = new AtomicLong();

    /**
     * Creates the task.
     *
     * @param delayMs supplies the delay after each run
     */
    PeriodicTask(Runnable work, LongSupplier delayMs) {
        this.work = work;
        this.delayMs = delayMs;
    }

    void start(String name, long firstDelayMs) {
        thread = Thread.ofVirtual().name(name).start(() -> untilClosed(firstDelayMs));
    }

    boolean isClosed() {
        return closed;
    }

    /** Shortens the current delay to at most the given time. Callable from any thread. */
    void runWithin(long limitMs) {
        Thread waiting = thread;
        long latestNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
        dueNs.updateAndGet(due -> due - latestNs < 0 ? due : latestNs);
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
    }

    @Override
    public void close() {
        closed = true;
        Thread working = thread;
        if (working != null) {
            working.interrupt();
        }
    }

    private void untilClosed(long firstDelayMs) {
        pause(firstDelayMs);
        while (!closed) {
            work.run();
            pause(delayMs.getAsLong());
        }
    }

    private void pause(long pauseMs) {
        dueNs.set(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs));
        while (!closed && dueNs.get() - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNs.get() - System.nanoTime());
        }
    }
}
