package io.aplomb.platform.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.BatchProgram;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Task;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The builds and release commands on this machine. They go on if {@code apply} is interrupted.
 * Thread-safe.
 */
record Tasks(AgentPaths paths, Releases releases, SecretSource secrets) {
    /** Long enough for the migration of a large table. */
    private static final Duration LIMIT = Duration.ofHours(1);

    private BatchProgram program(Task task) {
        return new BatchProgram(paths, task.id(), task.parameters());
    }

    /** Starts a task, unless one of its name is running. */
    synchronized void start(Task task) throws IOException, InterruptedException {
        program(task).start(secrets, LIMIT, () -> {});
    }

    /** Ends any earlier build of the application, and starts this one in an empty directory. */
    synchronized void start(Build build) throws IOException, InterruptedException {
        program(build.task()).stop();
        releases.beginBuild(build.result());
        start(build.task());
    }

    /** Returns the status of a task. If it has ended, the processes that it has left are killed. */
    synchronized ApplicationClient.TaskStatus status(Task task)
            throws IOException, InterruptedException {
        BatchProgram program = program(task);
        if (program.isRunning()) {
            return new ApplicationClient.TaskStatus(true, Optional.empty());
        }
        program.stop();
        endLine(Path.of(task.parameter("log")));
        return new ApplicationClient.TaskStatus(false, program.failure());
    }

    /** Completes a last line that has no newline, which would otherwise not be shown. */
    private static void endLine(Path log) throws IOException {
        if (Files.exists(log) && Files.size(log) > 0) {
            try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
                file.seek(file.length() - 1);
                if (file.read() != '\n') {
                    file.write('\n');
                }
            }
        }
    }
}
