package io.aplomb.platform.apply;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.doctor.check.RefusedWrites;
import io.aplomb.host.process.CaughtInterrupt;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.node.ApplicationClient;
import io.aplomb.platform.node.LogLine;
import io.aplomb.platform.node.LogQuery;
import io.aplomb.platform.plan.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The execution of builds and release commands, whose output is shown as it arrives. */
record TaskRunner(Cluster cluster, Consumer<String> progress) {
    /** Longer than the limit that the machine enforces. */
    private static final Duration LIMIT = Duration.ofMinutes(65);

    /** The exit status of a process that SIGINT has ended. */
    private static final int INTERRUPTED = 130;

    private static final String ENDED_MEANWHILE =
            "the command has ended by itself, and Ctrl-C has stopped the release";

    void build(String machine, Build build) throws IOException, InterruptedException {
        ApplicationClient client = cluster.machine(machine).applications();
        long startUs = lastLineUs(client, build.task());
        client.start(build);
        // Several machines build at the same time.
        new TaskRunner(cluster, line -> progress.accept(machine + ": " + line))
                .follow(client, build.task(), startUs, () -> false);
        client.complete(build);
    }

    /** Runs a command, once that of an interrupted run has ended on whichever machine. */
    void run(String machine, Task task) throws IOException, InterruptedException {
        for (MachineStatus each : cluster.snapshot().machines()) {
            ApplicationClient other = cluster.machine(each.name()).applications();
            // A machine that is online must answer, even if the snapshot lacks it.
            if ((each.reachable() || Health.isOnline(cluster.snapshot(), each.name()))
                    && other.status(task).running()) {
                String problem =
                        "an earlier %s command is still running on %s"
                                .formatted(task.name(), each.name());
                progress.accept(problem);
                cluster.await(
                        LIMIT,
                        () ->
                                other.status(task).running()
                                        ? Optional.of(problem)
                                        : Optional.empty());
            }
        }
        Thread offer = new Thread(() -> offerToCancel(machine, task));
        Runtime.getRuntime().addShutdownHook(offer);
        try {
            execute(cluster.machine(machine).applications(), task);
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(offer);
            } catch (IllegalStateException _) {
                // The process is ending.
            }
        }
    }

    /**
     * A migration that is ended halfway can do more harm than one that goes on, so the
     * administrator decides.
     */
    private void offerToCancel(String machine, Task task) {
        if (task.name().equals(Task.RELEASE)) {
            progress.accept(
                    "The release command of %1$s goes on, on %2$s. To end it: aplomb app cancel %1$s"
                            .formatted(task.application(), machine));
        }
    }

    private void execute(ApplicationClient client, Task task)
            throws IOException, InterruptedException {
        long startUs = lastLineUs(client, task);
        client.start(task);
        try {
            if (task.name().equals(Task.RELEASE) && Terminal.exists()) {
                try (CaughtInterrupt interrupt = new CaughtInterrupt()) {
                    follow(client, task, startUs, interrupt::take);
                    if (interrupt.take()) {
                        throw new IOException(ENDED_MEANWHILE);
                    }
                }
            } else {
                follow(client, task, startUs, () -> false);
            }
        } catch (IOException failed) {
            throw new IOException(failed.getMessage() + advice(client, task, startUs), failed);
        }
    }

    private static String advice(ApplicationClient client, Task task, long startUs) {
        try {
            LogQuery query =
                    new LogQuery(task.application(), task.name(), startUs, LogQuery.MAX_LINES);
            return new RefusedWrites(task.parameters())
                    .advice(
                            task.application(),
                            client.logs(query).stream().map(LogLine::printable).toList());
        } catch (IOException _) {
            return ""; // The failure of the command is the one to report.
        }
    }

    private static long lastLineUs(ApplicationClient client, Task task) throws IOException {
        return client.logs(new LogQuery(task.application(), task.name(), 0, 1)).stream()
                .mapToLong(LogLine::timeUs)
                .max()
                .orElse(0);
    }

    /**
     * Ends a release command after Ctrl-C, if the administrator agrees, and otherwise this process.
     */
    private static void askToCancel(ApplicationClient client, Task task) throws IOException {
        String question =
                "%nEnd the release command of %s too? It may be half done. [y/N] "
                        .formatted(task.application());
        if (!Terminal.ask(question, false).orElse("").strip().matches("(?i)y|yes")) {
            Runtime.getRuntime().exit(INTERRUPTED);
        }
        throw new IOException(
                client.cancel(task)
                        ? "the command has been ended; its earlier statements may have been committed"
                        : ENDED_MEANWHILE);
    }

    private void follow(
            ApplicationClient client, Task task, long startUs, BooleanSupplier interrupted)
            throws IOException, InterruptedException {
        AtomicLong shownUs = new AtomicLong(startUs);
        cluster.await(
                LIMIT,
                () -> {
                    ApplicationClient.TaskStatus status = client.status(task);
                    for (LogLine line :
                            client.logs(
                                    new LogQuery(
                                            task.application(),
                                            task.name(),
                                            shownUs.get(),
                                            LogQuery.MAX_LINES))) {
                        progress.accept(line.printable());
                        shownUs.set(line.timeUs());
                    }
                    if (status.running() && interrupted.getAsBoolean()) {
                        askToCancel(client, task);
                    }
                    String blocker = status.blocker();
                    if (status.failure().isPresent() && blocker != null) {
                        throw new IOException(
                                """
                                %s
                                  the command's earlier statements may have been committed; check that before you run it again
                                  to see or end that session: aplomb db top
                                  to wait longer, while the requests wait too, set 'lock-timeout'\
                                """
                                        .formatted(blocker));
                    } else if (status.failure().isPresent()) {
                        throw new IOException("the command " + status.failure().get());
                    }
                    return status.running()
                            ? Optional.of("the command is still running")
                            : Optional.empty();
                });
    }
}
