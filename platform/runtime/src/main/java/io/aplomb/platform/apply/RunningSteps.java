package io.aplomb.platform.apply;

import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The steps of a plan that are in progress, each on its own thread. When one fails, the others are
 * allowed to end before the failure is reported, so that a rollback runs alone. Not thread-safe.
 */
final class RunningSteps implements AutoCloseable {
    private final int limit;
    private final Work work;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CompletionService<Step> ended = new ExecutorCompletionService<>(threads);
    private final IdentityHashMap<Future<Step>, Step> running = new IdentityHashMap<>();

    /** The execution of one step. */
    interface Work {
        void run(Step step) throws IOException, InterruptedException;
    }

    RunningSteps(int limit, Work work) {
        this.limit = limit;
        this.work = work;
    }

    /**
     * Waits until the next step may begin.
     *
     * @throws IOException if an earlier step has failed
     */
    void awaitTurn(Step next) throws IOException, InterruptedException {
        while (running.size() >= limit
                || running.keySet().stream().anyMatch(Future::isDone)
                || !running.values().stream().allMatch(next::mayOverlap)) {
            awaitOne();
        }
    }

    void begin(Step step) {
        running.put(
                ended.submit(
                        () -> {
                            work.run(step);
                            return step;
                        }),
                step);
    }

    void awaitAll() throws IOException, InterruptedException {
        while (!running.isEmpty()) {
            awaitOne();
        }
    }

    private void awaitOne() throws IOException, InterruptedException {
        Future<Step> result = ended.take();
        Step step = Objects.requireNonNull(running.remove(result));
        if (result.state() == Future.State.SUCCESS) {
            return;
        }
        while (!running.isEmpty()) {
            running.remove(ended.take());
        }
        switch (result.exceptionNow()) {
            case RuntimeException defect -> throw defect;
            case Error error -> throw error;
            case Throwable failed ->
                    throw new IOException(
                            "cannot %s: %s".formatted(step.description(), failed.getMessage()),
                            failed);
        }
    }

    /** Interrupts the steps that are still in progress, and waits for their threads. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
