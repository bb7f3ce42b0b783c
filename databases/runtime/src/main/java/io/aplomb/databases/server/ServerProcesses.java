package io.aplomb.databases.server;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.ProcessMark;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.cluster.watchdog.TargetProcesses;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.ProcessKiller;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.time.Poll;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ChildProcess.Command;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The processes of one local server. They outlive the daemon, and the watchdog kills them when the
 * node loses its lease. Thread-safe.
 */
public final class ServerProcesses {

    private static final Logger LOG = LoggerFactory.getLogger(ServerProcesses.class);
    private static final String SET_VARIABLE = "APLOMB_DATABASE";
    private static final String MARK_VARIABLE = "APLOMB_DATABASE_MARK";
    private static final String STARTED = ".started";
    private static final String UNCLEAN = ".unclean";
    private static final long POLL_MS = 2;
    private static final Duration SHUTDOWN_INTERVAL = Duration.ofSeconds(1);
    private static final long MAX_LOG_BYTES = 10 << 20;
    private static final int LOG_TAIL_BYTES = 4096;

    /** A process that lasts longer after SIGKILL is blocked in the kernel. */
    private static final Duration KILL_LIMIT = Duration.ofMillis(500);

    private final String name;
    private final AgentPaths paths;
    private final Runnable onExit;
    private @Nullable ProcessStatus main; // guarded by this
    private volatile boolean signalled;

    /**
     * Creates the object for a replica set, without touching any file.
     *
     * @param onExit runs when the main process exits
     */
    public ServerProcesses(String name, AgentPaths paths, Runnable onExit) {
        this.name = name;
        this.paths = paths;
        this.onExit = onExit;
    }

    /** Returns the file that receives the server's standard output and standard error. */
    public Path log() {
        return paths.state().resolve("agent-logs").resolve(name + ".log");
    }

    /** Returns the last lines of the {@link #log}, which explain a failed start. */
    public List<String> logTail() {
        try (InputStream in = Files.newInputStream(log())) {
            in.skipNBytes(Math.max(0, Files.size(log()) - LOG_TAIL_BYTES));
            return new String(in.readNBytes(LOG_TAIL_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    /** Returns the processes that the watchdog kills. */
    public List<StopStep.Target> targets() {
        return List.of(
                new StopStep.PidFile(pidFile().toString()),
                new StopStep.Marked(SET_VARIABLE + '=' + name, MARK_VARIABLE + '=' + mark()));
    }

    /** Starts the server in the foreground of a new session, and returns at once. */
    public void start(Account account, List<String> program) throws IOException {
        recordStart();
        startTemporary(account, program);
    }

    /** Like {@link #start}, for a server on other data, whose end is not recorded. */
    public void startTemporary(Account account, List<String> program) throws IOException {
        Files.createDirectories(Objects.requireNonNull(log().getParent()));
        if (Files.isRegularFile(log()) && Files.size(log()) > MAX_LOG_BYTES) {
            Path older = log().resolveSibling(name + ".log.1");
            Files.move(log(), older, StandardCopyOption.REPLACE_EXISTING);
        }
        Map<String, String> environment = new HashMap<>(SystemPrograms.ENVIRONMENT);
        environment.put(SET_VARIABLE, name);
        environment.put(MARK_VARIABLE, mark());
        List<String> arguments = new ArrayList<>(List.of("env"));
        arguments.addAll(account.command(program));
        ChildProcess child =
                ChildProcess.start(
                        new Command("/usr/bin/env", arguments, environment, "/", log().toString()));
        ProcessTable.status(child.pid()).ifPresent(status -> watch(status, child));
    }

    /**
     * Creates the file that only an orderly shutdown removes. A full disk must not prevent a start.
     */
    private void recordStart() {
        signalled = false;
        Path file = stateFile(Files.exists(stateFile(STARTED)) ? UNCLEAN : STARTED);
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                AtomicFile.write(file, new byte[0], AtomicFile.Mode.PRIVATE);
            }
        } catch (IOException failed) {
            LOG.warn("{}: cannot write {}: {}", name, file, failed.getMessage());
        }
    }

    /** Returns whether the server was started after a crash, a kill or a power failure. */
    public boolean hasRestartedUncleanly() {
        return Files.exists(stateFile(UNCLEAN));
    }

    /** Resets {@link #hasRestartedUncleanly}. */
    public void forgetUncleanRestart() throws IOException {
        Files.deleteIfExists(stateFile(UNCLEAN));
    }

    private Path stateFile(String suffix) {
        return paths.state().resolve("databases").resolve(name + suffix);
    }

    /**
     * Takes over a server that this daemon has not started. Does nothing if it is known or gone.
     */
    public synchronized void adopt(int pid) {
        if (!isRunning()) {
            ProcessTable.running(pid).ifPresent(status -> watch(status, null));
        }
    }

    /** Returns whether the main process that was started or adopted is running. */
    public boolean isRunning() {
        return pid().isPresent();
    }

    /** Returns whether the main process is suspended, or in an uninterruptible wait. */
    public synchronized boolean isStalled() {
        ProcessStatus known = main;
        return known != null
                && ProcessTable.running(known.pid())
                        .filter(now -> "DTt".indexOf(now.state()) >= 0)
                        .isPresent();
    }

    /** Returns the ID of the main process, if it is running. */
    public synchronized OptionalInt pid() {
        ProcessStatus known = main;
        return known != null && isRunning(known)
                ? OptionalInt.of(known.pid())
                : OptionalInt.empty();
    }

    /** Returns whether the process that this or an earlier daemon has recorded is running. */
    public boolean hasRecordedProcess() throws IOException {
        return recordedProcess().isPresent();
    }

    /** Returns the process that this or an earlier daemon has recorded, if it is running. */
    public Optional<ProcessStatus> recordedProcess() throws IOException {
        try {
            List<String> lines = Files.readAllLines(pidFile());
            return lines.size() < 2
                    ? Optional.empty()
                    : ProcessTable.running(Integer.parseInt(lines.getFirst()))
                            .filter(now -> lines.get(1).equals(Long.toString(now.startTicks())));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    /** Sends a signal to the main process, if it is running. */
    public void signal(int signal) throws IOException {
        OptionalInt pid = pid();
        if (pid.isPresent()) {
            Processes.signal(pid.getAsInt(), signal);
            signalled = true;
        }
    }

    /** Waits for the main process to exit, and returns false on timeout. */
    public boolean awaitExit(Duration limit) throws InterruptedException {
        return new Poll(limit, POLL_MS).until(() -> !isRunning());
    }

    /** Begins to measure some work of the server. */
    public WriteProgress measure(String work) {
        return new WriteProgress(
                work, () -> pid().stream().mapToLong(ProcessTable::writtenBytes).sum());
    }

    /**
     * Waits for the end of a shutdown, and returns false if it is stuck.
     *
     * @param limit the time for which the server may write next to nothing
     * @param progress is called once a second
     */
    public boolean awaitShutdown(Duration limit, ShutdownListener progress)
            throws IOException, InterruptedException {
        WriteProgress written = measure("shutting down");
        Poll poll = new Poll(limit, 0);
        while (!awaitExit(SHUTDOWN_INTERVAL)) {
            String text = written.text();
            progress.accept(text);
            poll.progress(text);
            if (!poll.pause()) {
                return false;
            }
        }
        if (signalled) {
            Files.deleteIfExists(stateFile(STARTED));
        }
        return true;
    }

    /** The receiver of the progress of a shutdown. */
    public interface ShutdownListener {
        /** Takes a description. */
        void accept(String text) throws IOException;
    }

    /**
     * Sends SIGKILL to the main process and to those of an account that a predicate selects.
     *
     * @return false if a process survives; see {@link ProcessKiller#kill}
     */
    public boolean kill(Account account, Predicate<ProcessStatus> others)
            throws IOException, InterruptedException {
        signalled = false;
        return ProcessKiller.kill(
                () -> {
                    List<Integer> left = new ArrayList<>();
                    pid().ifPresent(left::add);
                    for (int pid : ProcessTable.pids()) {
                        if (ProcessTable.running(pid).filter(others).isPresent()
                                && account.runs(pid)) {
                            left.add(pid);
                        }
                    }
                    return left;
                },
                KILL_LIMIT);
    }

    private String mark() {
        return ProcessMark.of(paths, "database " + name);
    }

    /** Returns the processes of the server that was last started or adopted for a set. */
    public static Set<Integer> recorded(String name, AgentPaths paths) throws IOException {
        Path file = new ServerProcesses(name, paths, () -> {}).pidFile();
        return TargetProcesses.of(List.of(new StopStep.PidFile(file.toString())));
    }

    private Path pidFile() {
        return paths.run().resolve("aplomb-database-" + name + ".pid");
    }

    private static boolean isRunning(ProcessStatus process) {
        return ProcessTable.running(process.pid()).filter(process::isSame).isPresent();
    }

    private synchronized void watch(ProcessStatus process, @Nullable ChildProcess child) {
        main = process;
        try {
            byte[] text =
                    (process.pid() + "\n" + process.startTicks() + "\n")
                            .getBytes(StandardCharsets.US_ASCII);
            AtomicFile.write(pidFile(), text, AtomicFile.Mode.PRIVATE, AtomicFile.Option.NO_SYNC);
        } catch (IOException failed) {
            LOG.warn("{}: cannot write {}: {}", name, pidFile(), failed.getMessage());
        }
        Thread.ofPlatform()
                .daemon()
                .name("db-" + name + "-exit")
                .start(() -> awaitAndReap(process, child));
    }

    private void awaitAndReap(ProcessStatus process, @Nullable ChildProcess child) {
        try (child;
                ProcessDescriptor descriptor = ProcessDescriptor.open(process.pid())) {
            descriptor.awaitExit();
            if (child != null) {
                child.reap();
            }
        } catch (IOException gone) {
            LOG.debug("{}: process {}: {}", name, process.pid(), gone.getMessage());
        }
        forget(process);
        onExit.run();
    }

    private synchronized void forget(ProcessStatus process) {
        try {
            if (process.equals(main)) {
                Files.deleteIfExists(pidFile());
            }
        } catch (IOException failed) {
            LOG.warn("{}: cannot remove {}: {}", name, pidFile(), failed.getMessage());
        }
    }
}
