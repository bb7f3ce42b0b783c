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
public final class Together {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.control");

    private Together() {}

    /** Returns the results in the order of the calls. A result is empty if its call failed or timed out; calls that time out are interrupted. */
    public static <T> List<Optional<T>> ask(List<Callable<T>> questions, Duration limit) {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        List<Optional<T>> answers = new ArrayList<>();
        try {
            for (Future<T> answer :
                    threads.invokeAll(questions, limit.toMillis(), TimeUnit.MILLISECONDS)) {
                answers.add(answer(answer));
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
            while (answers.size() < questions.size()) {
                answers.add(Optional.empty());
            }
        } finally {
            // Do not wait for calls that are still running.
            List<Runnable> _ = threads.shutdownNow();
        }
        return answers;
    }

    private static <T> Optional<T> answer(Future<T> answer) throws InterruptedException {
        try {
            return Optional.of(answer.get());
        } catch (CancellationException late) {
            LOG.debug("call timed out");
        } catch (ExecutionException failed) {
            LOG.debug("call failed: {}", String.valueOf(failed.getCause()));
        }
        return Optional.empty();
    }
}
