package io.aplomb.storage.volume.node;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * A test that can block in the kernel for ever. It occupies at most one thread. Not thread-safe.
 */
final class BlockingProbe {
    private static final ExecutorService THREADS =
            Executors.newCachedThreadPool(
                    Thread.ofPlatform().daemon().name("volume-probe").factory());

    private @Nullable Future<Boolean> running;

    /**
     * Returns the result of the previous test, and starts the next. It does not block.
     *
     * @return empty while the previous test is running, and on the first call; false if it has
     *     thrown an exception
     */
    Optional<Boolean> poll(Callable<Boolean> next) {
        Future<Boolean> previous = running;
        if (previous != null && !previous.isDone()) {
            return Optional.empty();
        }
        running = THREADS.submit(next);
        return Optional.ofNullable(previous)
                .map(test -> test.state() == Future.State.SUCCESS && test.resultNow());
    }
}
