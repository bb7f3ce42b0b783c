package io.aplomb.platform.node;

import io.aplomb.api.platform.WritablePaths;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.BatchProgram;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.databases.model.Engine;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.FileTrees;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.release.WebArchive;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The builds and release commands on this machine. They go on if {@code apply} is interrupted.
 * Thread-safe.
 *
 * @param engine returns that of the platform's database, if it has one
 * @param watches those of the last release commands, by {@link Task#id}
 */
record Tasks(
        AgentPaths paths,
        Releases releases,
        SecretSource secrets,
        Supplier<Optional<Engine>> engine,
        Map<String, LockWatch> watches) {
    private static final Logger LOG = LoggerFactory.getLogger(Tasks.class);

    /** Long enough for the migration of a large table. */
    private static final Duration LIMIT = Duration.ofHours(1);

    /**
     * Gives a build a tenth of an instance's share of a busy processor. With the lowest priority,
     * it would never end on an overloaded machine. See "The autogroup feature" in sched(7).
     */
    private static final String LOW_PRIORITY =
            "{ echo 10 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 10 ionice -t -c 2 -n 7 \"$@\"";

    /** The first process of a lab's machine has the computer's network and its resolv.conf open. */
    private static final String COMPUTER_NETWORK =
            "cat /proc/1/fd/5 >/run/computer-resolv.conf && mount --bind /run/computer-resolv.conf /etc/resolv.conf && exec nsenter --net=/proc/1/fd/4 \"$@\"";

    private static final String NO_NETWORK =
            "echo 'A build cannot download anything, unless the lab is started with: aplomb lab up --keep network'; exec \"$@\"";

    /** npm and pip would otherwise repeat their attempts for minutes, without any output. */
    private static final String NO_RETRIES = "npm_config_fetch_retries=0 PIP_RETRIES=0 ";

    Tasks(
            AgentPaths paths,
            Releases releases,
            SecretSource secrets,
            Supplier<Optional<Engine>> engine) {
        this(paths, releases, secrets, engine, new HashMap<>());
    }

    private BatchProgram program(Task task) {
        return new BatchProgram(paths, task.id(), task.parameters());
    }

    private static HomeDirectory home(Task task) {
        return HomeDirectory.of(task.parameter("user"));
    }

    /** Starts a task, unless one of its name is running. */
    synchronized void start(Task task) throws IOException, InterruptedException {
        BatchProgram program = program(task);
        if (program.isRunning()) {
            return;
        }
        watches.remove(task.id());
        Optional<LockWatch> watch =
                login(task).map(login -> LockWatch.begin(login, task.lockTimeoutS()));
        if (watch.isPresent()) {
            AtomicFile.writeSecret(
                    Files.createDirectories(watchDirectory()).resolve(task.id()),
                    Json.write(new Watched(task, watch.get().origin()))
                            .getBytes(StandardCharsets.UTF_8));
        }
        AtomicBoolean running = new AtomicBoolean(true);
        program.start(secrets, LIMIT, () -> running.set(false));
        watch.ifPresent(it -> run(task, it, running::get));
    }

    /** A release command and its watch, as the next daemon finds them until the next boot. */
    record Watched(Task task, LockWatch.Origin origin) {}

    private Path watchDirectory() {
        return paths.run().resolve("aplomb-lock-watches");
    }

    /** Watches the locks of the release commands that an earlier daemon has started. */
    synchronized void resumeWatches() {
        try {
            for (Path file : FileTrees.children(watchDirectory())) {
                Watched watched = Json.read(Files.readString(file), Watched.class);
                Task task = watched.task();
                BatchProgram program = program(task);
                if (!program.isRunning()) {
                    Files.delete(file);
                } else if (!watches.containsKey(task.id())) {
                    login(task)
                            .ifPresent(login ->
                                    run(
                                            task,
                                            new LockWatch(
                                                    login, task.lockTimeoutS(), watched.origin()),
                                            program::isRunning));
                }
            }
        } catch (IOException failed) {
            LOG.warn("cannot watch the locks of a release command again: {}", failed.getMessage());
        }
    }

    private void run(Task task, LockWatch watch, BooleanSupplier running) {
        watches.put(task.id(), watch);
        Thread _ =
                Thread.ofVirtual()
                        .name("lock-watch")
                        .start(() -> {
                            try {
                                watch.run(running);
                            } catch (InterruptedException _) {
                                Thread.currentThread().interrupt();
                            }
                        });
    }

    private Optional<LockWatch.Login> login(Task task) {
        if (!task.name().equals(Task.RELEASE) || !task.variables().containsKey("DATABASE_USER")) {
            return Optional.empty();
        }
        Map<String, String> variables = new SecretExpansion(secrets).expand(task.variables());
        JdbcConnections.Owner owner =
                new JdbcConnections.Owner(
                        variables.getOrDefault("DATABASE_NAME", ""),
                        variables.getOrDefault("DATABASE_USER", ""),
                        variables.getOrDefault("DATABASE_PASSWORD", ""));
        // The name becomes a part of a URL, and the platform file can replace the variable.
        return engine.get()
                .filter(_ -> owner.database().matches("[\\w-]+"))
                .map(known -> new LockWatch.Login(known, Database.LOCAL_PORT, owner));
    }

    /** Ends a task and its waits for locks, and returns whether it was running. */
    synchronized boolean cancel(Task task) throws IOException, InterruptedException {
        BatchProgram program = program(task);
        if (!program.isRunning()) {
            return false;
        }
        // Without its watch, the task does not blame its failure on a lock.
        LockWatch watch = watches.remove(task.id());
        program.stop();
        try {
            if (watch != null) {
                watch.cancelWaits();
            }
        } catch (SQLException failed) {
            throw new IOException(
                    "the command has ended, but its statement may go on: %s; see: aplomb db top"
                            .formatted(failed.getMessage()),
                    failed);
        }
        return true;
    }

    /** Ends any earlier build of the application, and starts this one in an empty directory. */
    synchronized void start(Build build) throws IOException, InterruptedException {
        program(build.task()).stop();
        releases.beginBuild(build);
        String archive = build.task().parameter(Build.ARCHIVE);
        if (!archive.isEmpty()) {
            SystemAccount.named(build.result().reader())
                    .run(() ->
                            new WebArchive(Path.of(archive))
                                    .unpack(Path.of(build.task().parameter("directory"))));
        }
        Map<String, String> parameters = new HashMap<>(build.task().parameters());
        List<String> wrapper = new ArrayList<>(List.of("/bin/sh", "-c", LOW_PRIORITY, "sh"));
        if (Files.exists(Path.of(LabPart.NETWORK.marker()))) {
            wrapper.addAll(List.of("unshare", "--mount", "/bin/sh", "-c", COMPUTER_NETWORK, "sh"));
        } else if (Files.exists(Path.of(Source.LAB_MARKER))
                && !parameters.containsKey(Build.IMPLIED)) {
            wrapper.addAll(List.of("/bin/sh", "-c", NO_NETWORK, "sh"));
            parameters.put("environment", NO_RETRIES + build.task().parameter("environment"));
        }
        home(build.task()).beginBuild();
        try {
            new BatchProgram(paths, build.task().id(), parameters)
                    .start(secrets, LIMIT, wrapper, () -> closeHome(build.task()));
        } finally {
            closeHome(build.task());
        }
    }

    /** Closes the home unless its build is running, since no {@code apply} may be following it. */
    private synchronized void closeHome(Task build) {
        if (!program(build).isRunning()) {
            close(home(build));
        }
    }

    /** Closes the homes of the builds that a former daemon has started. */
    static void closeHomes() {
        try {
            FileTrees.children(Path.of(WritablePaths.HOMES))
                    .forEach(path -> close(new HomeDirectory(path)));
        } catch (IOException failed) {
            LOG.warn("cannot list the home directories: {}", failed.getMessage());
        }
    }

    private static void close(HomeDirectory home) {
        try {
            home.endBuild();
        } catch (IOException failed) {
            LOG.warn("cannot make {} read-only: {}", home.path(), failed.getMessage());
        }
    }

    /** Returns the status of a task. If it has ended, the processes that it has left are killed. */
    synchronized ApplicationClient.TaskStatus status(Task task)
            throws IOException, InterruptedException {
        BatchProgram program = program(task);
        if (program.isRunning()) {
            return new ApplicationClient.TaskStatus(true, Optional.empty());
        }
        program.stop();
        if (task.name().equals(Build.TASK)) {
            home(task).endBuild();
        }
        endLine(Path.of(task.parameter("log")));
        return new ApplicationClient.TaskStatus(
                false,
                program.failure(),
                Optional.ofNullable(watches.get(task.id()))
                        .flatMap(LockWatch::blocker)
                        .orElse(null));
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
