package io.aplomb.balancer.routing.files;

import io.aplomb.linux.FileCalls;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The threads for file operations that may wait. They are platform threads, because a native call
 * on a stalled mount would hold a carrier of the virtual threads that run the health checks.
 * Thread-safe.
 */
public final class FileThreads {
    /** The defaults of nginx's {@code thread_pool}. */
    private static final int MAX_THREADS = 32;

    private static final int MAX_QUEUED = 65_536;
    private static final long IDLE_SECONDS = 10;

    private static final ThreadLocal<FileCalls> CALLS = ThreadLocal.withInitial(FileCalls::new);

    private static final ThreadPoolExecutor POOL =
            new ThreadPoolExecutor(
                    MAX_THREADS,
                    MAX_THREADS,
                    IDLE_SECONDS,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(MAX_QUEUED),
                    Thread.ofPlatform().name("files-", 0).daemon().factory());

    static {
        POOL.allowCoreThreadTimeOut(true);
    }

    private FileThreads() {}

    /** Returns the current thread's instance. */
    static FileCalls calls() {
        return CALLS.get();
    }

    /**
     * Runs an operation, and passes its result to a task on an event loop.
     *
     * @param ifOverloaded the result if the queue is full
     */
    public static <T> void run(
            Supplier<T> operation, T ifOverloaded, Executor loop, Consumer<T> then) {
        try {
            POOL.execute(() -> deliver(operation.get(), loop, then));
        } catch (RejectedExecutionException full) {
            deliver(ifOverloaded, loop, then);
        }
    }

    private static <T> void deliver(T result, Executor loop, Consumer<T> then) {
        try {
            loop.execute(() -> then.accept(result));
        } catch (RejectedExecutionException stopped) {
            // The process is exiting, and the request has ended.
        }
    }

    /** Closes a descriptor of a file system on which that may wait. */
    static void close(int descriptor) {
        try {
            POOL.execute(() -> calls().close(descriptor));
        } catch (RejectedExecutionException full) {
            calls().close(descriptor);
        }
    }
}
