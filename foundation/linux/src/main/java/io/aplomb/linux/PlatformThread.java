package io.aplomb.linux;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Runs a task on a platform thread of its own: one that blocks in native code, or that changes
 * attributes which the kernel keeps per thread.
 */
public final class PlatformThread {
    /** Work that may fail with an I/O error. */
    public interface Task<T> {
        T run() throws IOException;
    }

    private PlatformThread() {}

    /** Waits uninterruptibly for the task, and returns its result or throws its exception. */
    public static <T> T call(String name, Task<T> task) throws IOException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofPlatform()
                .daemon()
                .name(name)
                .start(
                        () -> {
                            try {
                                result.complete(task.run());
                            } catch (IOException | RuntimeException | Error failure) {
                                result.completeExceptionally(failure);
                            }
                        });
        try {
            return result.join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw failure;
        }
    }
}
