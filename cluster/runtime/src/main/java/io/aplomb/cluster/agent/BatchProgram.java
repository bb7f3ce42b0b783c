package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ChildProcess.Command;
import io.aplomb.linux.ControlGroup;
import io.aplomb.linux.Poller;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A program that runs to its end, with the parameters and the confinement of {@code
 * aplomb:Process}. A run, its time limit and its exit status outlast the daemon. Not thread-safe:
 * the caller serializes the calls for one name.
 */
public final class BatchProgram {
    private static final Logger LOG = LoggerFactory.getLogger(BatchProgram.class);

    /** The exit status of timeout(1) for a program that has exceeded its limit. */
    private static final int TIMED_OUT = 124;

    /** The time between SIGTERM and SIGKILL at the time limit. */
    private static final int KILL_AFTER_S = 10;

    /** Passes SIGTERM on to timeout(1), which signals its process group, and stores the status. */
    private static final String WRAPPER =
            "trap 'kill $!; wait $!; exit' TERM; \"$@\" & wait $!; echo $? >\"$0\"";

    /**
     * The child of timeout(1), which signals its child and then its process group. As that child,
     * the program could get the signal twice. It passes the signal on only to a program that has
     * formed its own process group. env(1) restores the signals that a shell ignores in a
     * background job.
     */
    private static final String PARENT =
            "trap 'trap \"\" TERM; kill -TERM -$! 2>/dev/null; wait $!; exit' TERM;"
                    + " env --default-signal=INT,QUIT \"$@\" & wait $!";

    private final AgentPaths paths;
    private final AgentCall call;
    private final ProcessRecord record;
    private final Path statusFile;

    /** Creates the handle of the program that a resource runs. */
    public BatchProgram(AgentPaths paths, AgentCall call) {
        this.paths = paths;
        this.call = call;
        this.record = new ProcessRecord(paths, call.resource());
        this.statusFile =
                paths.run().resolve("aplomb-process").resolve(call.resource() + ".status");
    }

    /** Creates the handle of a program that belongs to no resource, under a name that none has. */
    public BatchProgram(AgentPaths paths, String name, Map<String, String> parameters) {
        this(
                paths,
                new AgentCall(
                        name, new AgentName("aplomb", null, "Process"), "start", 0, parameters));
    }

    /**
     * Starts a run, unless one is in progress.
     *
     * @param onExit is called on another thread, if the run ends while this process lives
     */
    public void start(SecretSource secrets, Duration limit, Runnable onExit)
            throws IOException, InterruptedException {
        start(secrets, limit, List.of(), onExit);
    }

    /**
     * Starts a run through other programs, which run as the daemon's user.
     *
     * @param wrapper the beginning of a command line that executes its further arguments
     */
    public void start(SecretSource secrets, Duration limit, List<String> wrapper, Runnable onExit)
            throws IOException, InterruptedException {
        if (isRunning()) {
            return;
        }
        reset();
        Optional<ControlGroup> group = ProcessAgent.createControlGroup(call, record);
        List<String> command =
                new ArrayList<>(List.of("/bin/sh", "-c", WRAPPER, statusFile.toString()));
        command.addAll(
                List.of(
                        "timeout",
                        "--kill-after=" + KILL_AFTER_S,
                        Long.toString(limit.toSeconds())));
        command.addAll(List.of("/bin/sh", "-c", PARENT, "sh"));
        command.addAll(wrapper);
        ChildProcess child = launch(secrets, group).start(command);
        try {
            record.write(ProcessTable.status(child.pid()).orElseThrow(), group);
        } catch (IOException unrecorded) {
            boolean _ = child.signal(ChildProcess.SIGTERM);
            throw unrecorded;
        } finally {
            Thread _ =
                    Thread.ofPlatform()
                            .daemon()
                            .name("batch-program")
                            .start(() -> reap(child, onExit));
        }
    }

    private static void reap(ChildProcess child, Runnable onExit) {
        try (child;
                Poller poller = Poller.open()) {
            while (child.reap().isEmpty()) {
                var _ = poller.await(List.of(child.processFd()), -1);
            }
        } catch (IOException failed) {
            LOG.warn("process {}: {}", child.pid(), failed.getMessage());
        }
        onExit.run();
    }

    /**
     * Returns the command for a caller that runs it with its own streams, and then calls {@link
     * #stop} or {@link #interrupt}.
     */
    public Command prepare(SecretSource secrets) throws IOException, InterruptedException {
        return launch(secrets, ProcessAgent.createControlGroup(call, record)).command();
    }

    private ProgramLaunch launch(SecretSource secrets, Optional<ControlGroup> group)
            throws IOException {

        return new ProgramLaunch(
                call, paths, new SecretExpansion(secrets), ProcessParameters.of(call), group);
    }

    /** Returns whether a run is in progress. */
    public boolean isRunning() {
        return record.running().isPresent();
    }

    /**
     * Returns how the last run has failed, such as "exited with status 1", or empty if it has
     * succeeded.
     */
    public Optional<String> failure() throws IOException {
        String text = status();
        if (text.isEmpty()) {
            return Optional.of("was interrupted");
        }
        return switch (Integer.parseInt(text)) {
            case 0 -> Optional.empty();
            case TIMED_OUT -> Optional.of("exceeded its time limit");
            default -> Optional.of("exited with status " + text);
        };
    }

    private String status() throws IOException {
        return Files.exists(statusFile) ? Files.readString(statusFile).strip() : "";
    }

    /** Kills what is left of the last run, and forgets its result. */
    public void reset() throws IOException, InterruptedException {
        stop();
        Files.createDirectories(statusFile.getParent());
        Files.deleteIfExists(statusFile);
    }

    /**
     * Sends SIGTERM to a run in progress, and kills all its processes. After that signal, or the
     * one at the time limit, they first have 10 s to exit.
     *
     * @throws IOException if one survives
     */
    public void stop() throws IOException, InterruptedException {
        Optional<ProcessStatus> main = record.running();
        List<StopStep.Target> targets = record.targets(call);
        if (main.isPresent() || status().equals(Integer.toString(TIMED_OUT))) {
            GracefulStop stop = gracefulStop(targets);
            if (main.isPresent()) {
                boolean _ = Processes.signal(main.get().pid(), ChildProcess.SIGTERM);
            }
            boolean _ = stop.await();
        }
        kill(targets);
    }

    /**
     * Sends SIGTERM to a program that the caller has started from {@link #prepare}, waits up to 10
     * s for its processes, and kills them.
     *
     * @throws IOException if one survives
     */
    public void interrupt() throws IOException, InterruptedException {
        List<StopStep.Target> targets = record.targets(call);
        boolean _ = gracefulStop(targets).run();
        kill(targets);
    }

    private static GracefulStop gracefulStop(List<StopStep.Target> targets) throws IOException {
        return new GracefulStop(targets, ChildProcess.SIGTERM, Duration.ofSeconds(KILL_AFTER_S));
    }

    private void kill(List<StopStep.Target> targets) throws IOException, InterruptedException {
        if (!ProcessAgent.killRemaining(record, targets)) {
            throw new IOException(
                    "some processes of %s could not be killed".formatted(call.resource()));
        }
    }

    /** Returns how the watchdog ends a run, including one that starts later. */
    public Optional<EmergencyStopPlan> emergencyStopPlan() {
        return ProcessAgent.emergencyStopPlan(paths, call);
    }
}
