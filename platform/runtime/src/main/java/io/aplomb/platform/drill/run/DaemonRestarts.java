package io.aplomb.platform.drill.run;

import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The restarts of the daemons that end by themselves after the faults of a round. On a real machine
 * systemd does that, and a daemon relies on it if its store cannot be closed. Not thread-safe.
 */
final class DaemonRestarts implements AutoCloseable {
    private static final long INTERVAL_MS = 2_000;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /**
     * Creates an instance.
     *
     * @param note receives a line for each restart, on another thread
     */
    DaemonRestarts(LabControl lab, Collection<String> machines, Consumer<String> note) {
        this.thread = Thread.ofVirtual().unstarted(() -> watch(lab, machines, note));
    }

    /** Starts to watch the daemons. All faults must have ended. */
    void start() {
        thread.start();
    }

    private void watch(LabControl lab, Collection<String> machines, Consumer<String> note) {
        try {
            while (!closed.await(INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                for (String machine : machines) {
                    if (!lab.runsDaemon(machine)) {
                        note.accept(
                                "restarting the daemon on %s, which has ended".formatted(machine));
                        lab.repair(machine);
                    }
                }
            }
        } catch (IOException failed) {
            note.accept("Warning: " + failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops watching, and waits for a restart that has begun. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
