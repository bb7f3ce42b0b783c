package io.aplomb.cluster.agent;

import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ChildProcess.Command;
import io.aplomb.linux.ChildProcess.Termination;
import io.aplomb.linux.Poller;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Built-in agent for any {@link ForegroundProgram} program, including {@code aplomb:Process}. The
 * program runs in its own session, survives the daemon and is found again after a daemon restart. A
 * stop also kills its descendants, even those in other sessions ({@link MarkedProcesses}).
 */
final class ProcessAgent implements ResourceAgent {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessAgent.class);

    /** A log file larger than this is rotated when the program starts. */
    private static final long MAX_LOG_BYTES = 10 << 20;

    /** The stop timeout divided by this number is reserved for killing. */
    private static final int KILL_TIME_DIVISOR = 4;

    private static final long KILL_MS = 2_000;
    private static final long KILL_POLL_MS = 20;
    private static final long HEALTH_POLL_MS = 100;
    private static final long SETTLE_MS = 50;

    private final AgentPaths paths;
    private final ProcessExitWatcher exitWatcher;
    private final ForegroundProgram program;

    /**
     * The children that this process started, by resource. The next field holds their exit reasons.
     */
    private final Map<String, ChildProcess> children = new ConcurrentHashMap<>();

    private final Map<String, String> exitReasons = new ConcurrentHashMap<>();

    ProcessAgent(AgentPaths paths, ProcessExitWatcher exitWatcher, ForegroundProgram program) {
        this.paths = paths;
        this.exitWatcher = exitWatcher;
        this.program = program;
    }

    @Override
    public String type() {
        return program.type();
    }

    @Override
    public Set<String> secretParameters() {
        return Set.of("environment");
    }

    @Override
    public ActionResult validate(AgentContext context) throws InvalidParameterException {
        var _ = program.parameters(context.call());
        return ActionResult.DONE;
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException, InterruptedException {
        AgentCall call = context.call();
        ProcessParameters wanted = program.parameters(call);
        ProcessRecord record = new ProcessRecord(paths, call.resource());
        Optional<ProcessStatus> existing = record.running();
        if (existing.isEmpty()) {
            if (paths.executable(wanted.command().getFirst()).isEmpty()) {
                return Failure.of(
                        Failure.Kind.NOT_INSTALLED,
                        wanted.command().getFirst() + " does not exist");
            }
            program.prepare(call, wanted);
            launch(context, wanted, record);
        }
        return awaitHealth(context, wanted);
    }

    private void launch(AgentContext context, ProcessParameters wanted, ProcessRecord record)
            throws IOException {
        AgentCall call = context.call();
        Map<String, String> environment = OcfEnvironment.common(paths, call.resource());
        environment.putAll(wanted.revealedEnvironment(context));
        List<String> arguments = new ArrayList<>(switchUserCommand(wanted));
        arguments.addAll(wanted.command());
        String executable = paths.executable(arguments.getFirst()).orElseThrow().toString();
        ChildProcess child =
                ChildProcess.start(
                        new Command(
                                executable,
                                arguments,
                                environment,
                                wanted.directory(),
                                log(call, wanted)));
        Optional<ProcessStatus> process = ProcessTable.running(child.pid());
        if (process.isPresent()) {
            record.write(process.get());
            writePidFile(wanted, child.pid());
        }
        clearExitReason(call.resource());
        children.put(call.resource(), child);
        exitWatcher.watch(
                "child " + child.pid(),
                ProcessDescriptor.open(child.pid()),
                () -> recordExit(call.resource()));
    }

    private synchronized void clearExitReason(String resource) {
        recordExit(resource);
        String _ = exitReasons.remove(resource);
    }

    /** Reaps the resource's child process if it has exited, and records the exit reason. */
    private synchronized void recordExit(String resource) {
        ChildProcess child = children.get(resource);
        if (child == null) {
            return;
        }
        try {
            Optional<Termination> end = child.reap();
            if (end.isPresent()) {
                LOG.info("{}: process {}: {}", resource, child.pid(), text(end.get()));
                exitReasons.put(resource, text(end.get()));
                children.remove(resource, child);
                child.close();
            }
        } catch (SystemCallException refused) {
            LOG.warn("{}: process {}: {}", resource, child.pid(), refused.getMessage());
        }
    }

    private static String text(Termination end) {
        return switch (end) {
            case Termination.Exited(int status) -> "the process exited with status " + status;
            case Termination.Signalled(int signal) ->
                    "the process was terminated by signal " + signal;
        };
    }

    private List<String> switchUserCommand(ProcessParameters wanted) {
        return wanted.user().isEmpty()
                ? List.of()
                : List.of(
                        "setpriv",
                        "--reuid=" + wanted.user(),
                        wanted.group().isEmpty()
                                ? "--regid=" + wanted.userGroup()
                                : "--regid=" + wanted.group(),
                        "--init-groups",
                        "--");
    }

    private String log(AgentCall call, ProcessParameters wanted) throws IOException {
        Path log =
                wanted.log().isEmpty()
                        ? paths.state().resolve("agent-logs").resolve(call.resource() + ".log")
                        : Path.of(wanted.log());
        if (log.getParent() != null) {
            Files.createDirectories(log.getParent());
        }
        if (Files.isRegularFile(log) && Files.size(log) > MAX_LOG_BYTES) {
            Path _ =
                    Files.move(
                            log,
                            log.resolveSibling(log.getFileName() + ".1"),
                            StandardCopyOption.REPLACE_EXISTING);
        }
        return log.toString();
    }

    private static void writePidFile(ProcessParameters wanted, int pid) throws IOException {
        if (!wanted.pidFile().isEmpty()) {
            Path _ = Files.writeString(Path.of(wanted.pidFile()), pid + "\n");
        }
    }

    /**
     * Waits until the program is healthy. Without a health check, it only has to survive a short
     * settling time.
     */
    private ActionResult awaitHealth(AgentContext context, ProcessParameters wanted)
            throws IOException, InterruptedException {
        AgentCall call = context.call();
        Optional<ProcessStatus> process = new ProcessRecord(paths, call.resource()).running();
        if (process.isPresent() && !awaitExit(process.get(), SETTLE_MS)) {
            Optional<Failure> failure = program.health(context, wanted);
            while (failure.isPresent() && !awaitExit(process.get(), HEALTH_POLL_MS)) {
                if (context.isAbortRequested()) {
                    return failure.get();
                }
                failure = program.health(context, wanted);
            }
            if (failure.isEmpty()) {
                return ActionResult.DONE;
            }
        }
        return Failure.error(exitReason(call));
    }

    private String exitReason(AgentCall call) {
        recordExit(call.resource());
        return exitReasons.getOrDefault(call.resource(), "the process has exited");
    }

    /** Waits for a process to exit, and returns false on timeout. */
    private static boolean awaitExit(ProcessStatus process, long timeoutMs)
            throws SystemCallException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try (Poller poller = Poller.open();
                ProcessDescriptor descriptor = ProcessDescriptor.open(process.pid())) {
            return isGone(process)
                    || !poller.await(
                                    List.of(descriptor.fd()),
                                    TimeUnit.MILLISECONDS.toNanos(timeoutMs))
                            .isEmpty();
        } catch (SystemCallException gone) {
            if (gone.errno() == SystemCallException.ESRCH) {
                return true;
            }
            throw gone;
        }
    }

    private static boolean isGone(ProcessStatus process) {
        return ProcessTable.running(process.pid()).filter(process::isSame).isEmpty();
    }

    @Override
    public MonitorResult monitor(AgentContext context) throws InvalidParameterException {
        AgentCall call = context.call();
        if (new ProcessRecord(paths, call.resource()).running().isPresent()) {
            Optional<Failure> failure = program.health(context, program.parameters(call));
            return failure.isPresent() ? failure.get() : MonitorResult.RUNNING;
        }
        if (!MarkedProcesses.of(paths, call.resource()).isEmpty()) {
            return Failure.error(exitReason(call) + " and left processes behind");
        }
        recordExit(call.resource());
        return new MonitorResult.Stopped(exitReasons.getOrDefault(call.resource(), ""));
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException, InterruptedException {
        AgentCall call = context.call();
        ProcessRecord record = new ProcessRecord(paths, call.resource());
        Optional<ProcessStatus> main = record.running();
        if (main.isPresent()) {
            int signal = ProcessParameters.stopSignal(call);
            long graceTimeoutMs = call.timeoutMs() - call.timeoutMs() / KILL_TIME_DIVISOR;
            if (Processes.signal(main.get().pid(), signal)) {
                boolean ended = awaitExit(main.get(), graceTimeoutMs);
                LOG.info(
                        "{}: {}",
                        call.resource(),
                        ended ? "ended" : "did not exit in time, killing it");
            }
        }
        if (!killRemaining(call)) {
            return Failure.error("some processes could not be killed");
        }
        record.delete();
        return ActionResult.DONE;
    }

    /** Kills the remaining processes of the resource, and returns whether all are gone. */
    private boolean killRemaining(AgentCall call) throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(KILL_MS);
        Map<Integer, ProcessStatus> remaining = MarkedProcesses.of(paths, call.resource());
        while (!remaining.isEmpty() && System.nanoTime() - deadlineNs < 0) {
            for (int pid : remaining.keySet()) {
                boolean _ = Processes.signal(pid, ChildProcess.SIGKILL);
            }
            Thread.sleep(KILL_POLL_MS);
            remaining = MarkedProcesses.of(paths, call.resource());
        }
        return remaining.isEmpty();
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        ProcessRecord record = new ProcessRecord(paths, call.resource());
        StopStep.Target target =
                record.running()
                        .<StopStep.Target>map(
                                main -> new StopStep.Session(main.pid(), main.startTicks()))
                        .orElseGet(() -> new StopStep.PidFile(record.file().toString()));
        long graceMs = call.timeoutMs() / KILL_TIME_DIVISOR;
        return Optional.of(
                new EmergencyStopPlan(
                        List.of(),
                        List.of(new StopStep.Kill(target, graceMs, call.timeoutMs())),
                        List.of(),
                        List.of(target, OcfEnvironment.mark(paths, call.resource()))));
    }

    @Override
    public Set<Integer> mainProcesses(AgentCall call) {
        return new ProcessRecord(paths, call.resource())
                .running()
                .map(main -> Set.of(main.pid()))
                .orElse(Set.of());
    }
}
