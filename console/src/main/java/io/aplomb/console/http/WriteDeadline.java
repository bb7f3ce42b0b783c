package io.aplomb.console.http;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Per-write timeout that disconnects clients which stop reading. The JDK's server only has a limit
 * for the whole response, which would terminate streams. A write that takes too long is
 * interrupted, which closes its {@link java.nio.channels.SocketChannel}. Thread-safe.
 */
final class WriteDeadline implements Closeable {

    private final long limitMs;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    task -> Thread.ofPlatform().daemon().name("console-deadline").unstarted(task));

    WriteDeadline(long limitMs) {
        this.limitMs = limitMs;
    }

    /** A blocking write. */
    @FunctionalInterface
    interface Write {
        void run() throws IOException;
    }

    /**
     * Runs the write on the calling thread.
     *
     * @throws IOException if it fails or times out
     */
    void run(Write write) throws IOException {
        Interrupter interrupter = new Interrupter(Thread.currentThread());
        var timeoutTask = timer.schedule(interrupter::interrupt, limitMs, TimeUnit.MILLISECONDS);
        try {
            write.run();
        } finally {
            interrupter.done();
            timeoutTask.cancel(false);
        }
    }

    @Override
    public void close() {
        var _ = timer.shutdownNow();
    }

    /** Interrupts the thread only while the write is in progress. */
    private static final class Interrupter {
        private final Thread writer;
        private boolean done;

        Interrupter(Thread writer) {
            this.writer = writer;
        }

        synchronized void interrupt() {
            if (!done) {
                writer.interrupt();
            }
        }

        synchronized void done() {
            done = true;
        }
    }
}
