package io.aplomb.sites.node;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that repeats a task, after a pause that can be cut short. Thread-safe. */
final class Loop {

    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private volatile String problem = "";

    /** One round of the work. */
    interface Task {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Creates the thread.
     *
     * @param pauseMs supplies the time between two rounds
     */
    Loop(String name, Task task, LongSupplier pauseMs) {
        this.thread = Thread.ofVirtual().name(name).unstarted(() -> repeat(task, pauseMs));
    }

    void start() {
        thread.start();
    }

    void wake() {
        wakeUps.release();
    }

    /** Interrupts the task, which also closes a socket on which it waits. */
    void stop() {
        thread.interrupt();
    }

    /** Returns why the last round failed, or empty. */
    String problem() {
        return problem;
    }

    private void repeat(Task task, LongSupplier pauseMs) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                attempt(task);
                boolean _ = wakeUps.tryAcquire(pauseMs.getAsLong(), TimeUnit.MILLISECONDS);
                int _ = wakeUps.drainPermits();
            }
        } catch (InterruptedException _) {
            LOG.debug("{} has stopped", thread.getName());
        }
    }

    private void attempt(Task task) throws InterruptedException {
        try {
            task.run();
            problem = "";
        } catch (IOException failed) {
            String text = Objects.requireNonNullElse(failed.getMessage(), failed.toString());
            if (problem.isEmpty() && !Thread.currentThread().isInterrupted()) {
                LOG.warn("{}: {}", thread.getName(), text);
            }
            problem = text;
        } catch (RuntimeException defect) {
            if (!problem.equals(defect.toString())) {
                LOG.error("{}: internal error", thread.getName(), defect);
            }
            problem = defect.toString();
        }
    }
}
