package io.aplomb.lab.net;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A thread that is in another network than the rest of this process: sockets it opens and programs
 * it starts belong there. Any thread may give it work, which is done one after the other.
 */
public final class NetworkThread implements AutoCloseable {
    private final ExecutorService inside;

    /**
     * Starts it.
     *
     * @param enter what brings a thread there
     */
    public NetworkThread(String name, Callable<?> enter) throws IOException {
        inside =
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("machine-" + name).factory());
        try {
            Object _ = call(enter);
        } catch (IOException refused) {
            inside.shutdownNow();
            throw refused;
        }
    }

    /** Does something there, and waits for it. */
    public <T> T call(Callable<T> work) throws IOException {
        CompletableFuture<T> answer = new CompletableFuture<>();
        inside.execute(
                () -> {
                    try {
                        answer.complete(work.call());
                    } catch (Exception failure) {
                        answer.completeExceptionally(failure);
                    }
                });
        try {
            return answer.get();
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
        inside.shutdownNow();
    }
}
