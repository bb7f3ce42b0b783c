package io.aplomb.daemon.cache;

import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A step that a virtual thread repeats until the task is closed. */
final class RepeatedTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.cache");

    /** One repetition, which may block. */
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    private final Thread thread;
    private volatile boolean closed;

    /**
     * Starts the first step at once.
     *
     * @param pause the time between two steps
     * @param retry the time after a failed step
     */
    RepeatedTask(String name, Duration pause, Duration retry, Step step) {
        thread =
                Thread.ofVirtual()
                        .name(name)
                        .start(
                                () -> {
                                    try {
                                        while (!closed) {
                                            Thread.sleep(succeeds(name, step) ? pause : retry);
                                        }
                                    } catch (InterruptedException ended) {
                                        Thread.currentThread().interrupt();
                                    }
                                });
    }

    private static boolean succeeds(String name, Step step) throws InterruptedException {
        try {
            step.run();
            return true;
        } catch (IOException unreachable) {
            LOG.debug("{}: {}", name, unreachable.getMessage());
        } catch (RuntimeException bug) {
            LOG.error("{} failed", name, bug);
        }
        return false;
    }

    /** Interrupts the current step, without waiting for it. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
