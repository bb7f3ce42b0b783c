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

/** Asks several at the same time, each on a virtual thread, and waits no longer than said. */
public final class Together {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.desk");

    private Together() {}

    /**
     * All answers, in the order of the questions; empty for those that failed or were not there in
     * time, whose threads are interrupted.
     */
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
            List<Runnable> _ = threads.shutdownNow(); // who is still at it is not waited for
        }
        return answers;
    }

    private static <T> Optional<T> answer(Future<T> answer) throws InterruptedException {
        try {
            return Optional.of(answer.get());
        } catch (CancellationException late) {
            LOG.debug("no answer in time");
        } catch (ExecutionException failed) {
            LOG.debug("no answer: {}", String.valueOf(failed.getCause()));
        }
        return Optional.empty();
    }
}
