package io.aplomb.databases.node;

import io.aplomb.databases.server.Upgrader;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** The thread that performs a member's {@link UpgradeTask}s, one at a time. Thread-safe. */
final class UpgradeTasks {
    private @Nullable FutureTask<Duration> work;
    private @Nullable UpgradeTask current;
    private volatile String progress = "";

    /**
     * Starts a task unless it has been started, and returns its state. A request for the work that
     * is running joins it, because its first caller may have been interrupted.
     *
     * @throws IOException if the task has failed
     */
    synchronized UpgradeTask.State poll(Upgrader upgrader, UpgradeTask task) throws IOException {
        FutureTask<Duration> known = work;
        UpgradeTask running = current;
        if (known != null && running != null && !known.isDone()) {
            if (running.kind() == task.kind() && running.other().equals(task.other())) {
                current = task;
            }
        } else if (known == null || !task.equals(running)) {
            current = task;
            progress = "";
            work = new FutureTask<>(() -> perform(upgrader, task));
            Thread.ofVirtual().name("db-upgrade").start(work);
        } else {
            return switch (known.state()) {
                case SUCCESS -> new UpgradeTask.State(true, "", known.resultNow().toMillis());
                case FAILED ->
                        throw new IOException(
                                known.exceptionNow().getMessage(), known.exceptionNow());
                case CANCELLED, RUNNING -> throw new IOException("the member has been stopped");
            };
        }
        return new UpgradeTask.State(false, progress, 0);
    }

    private Duration perform(Upgrader upgrader, UpgradeTask task)
            throws IOException, InterruptedException {
        switch (task.kind()) {
            case REHEARSE -> {
                return upgrader.rehearse(task.other(), line -> progress = line);
            }
            case ANALYZE -> upgrader.analyze(line -> progress = line);
            case DISCARD -> upgrader.discard(task.other());
        }
        return Duration.ZERO;
    }

    /** Interrupts the task that is running. */
    synchronized void cancel() {
        if (work != null) {
            work.cancel(true);
        }
    }
}
