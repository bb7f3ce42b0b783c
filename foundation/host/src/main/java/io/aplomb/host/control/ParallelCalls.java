package io.aplomb.host.control;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs calls in parallel on virtual threads, with a common timeout. */
public final class ParallelCalls {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.control");

    private ParallelCalls() {}

    /**
     * Returns the results in the order of the calls. A result is empty if its call failed or timed
     * out; calls that time out are interrupted.
     */
    public static <T> List<Optional<T>> invokeAll(List<Callable<T>> calls, Duration timeout) {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        List<Optional<T>> results = new ArrayList<>();
        try {
            for (Future<T> future :
                    threads.invokeAll(calls, timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                results.add(resultOf(future));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            while (results.size() < calls.size()) {
                results.add(Optional.empty());
            }
        } finally {
            // Do not wait for calls that are still running.
            threads.shutdownNow();
        }
        return results;
    }

    private static <T> Optional<T> resultOf(Future<T> future) throws InterruptedException {
        try {
            return Optional.of(future.get());
        } catch (CancellationException late) {
            LOG.debug("call timed out");
        } catch (ExecutionException failed) {
            LOG.debug("call failed: {}", String.valueOf(failed.getCause()));
        }
        return Optional.empty();
    }
}
