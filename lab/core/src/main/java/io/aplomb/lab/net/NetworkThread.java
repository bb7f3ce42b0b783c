package io.aplomb.lab.net;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;

/**
 * A thread in a different network namespace from the rest of the process; the sockets it opens and
 * the programs it starts belong to that namespace. Thread-safe; tasks run sequentially.
 */
public final class NetworkThread implements AutoCloseable {
    private final ExecutorService executor;

    /**
     * Starts the thread.
     *
     * @param enter moves the calling thread into the namespace
     */
    public NetworkThread(String name, Callable<?> enter) throws IOException {
        executor =
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("machine-" + name).factory());
        try {
            call(enter);
        } catch (IOException refused) {
            executor.shutdownNow();
            throw refused;
        }
    }

    /**
     * Runs a task on the thread and waits for its result.
     *
     * @throws IOException if the task fails, or the thread is closed before it begins
     */
    public <T> T call(Callable<T> work) throws IOException {
        try {
            return executor.submit(work).get();
        } catch (CancellationException | RejectedExecutionException closed) {
            throw new IOException("the machine is off", closed);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException io
                    ? io
                    : new IOException(failed.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped");
        }
    }

    @Override
    public void close() {
        for (Runnable waiting : executor.shutdownNow()) {
            ((Future<?>) waiting).cancel(false);
        }
    }
}
