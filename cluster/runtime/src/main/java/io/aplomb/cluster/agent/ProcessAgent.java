package io.aplomb.cluster.agent;

import io.aplomb.base.net.OutgoingRule;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.cluster.watchdog.TargetProcesses;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.ProcessKiller;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ChildProcess.Termination;
import io.aplomb.linux.ControlGroup;
import io.aplomb.linux.Poller;
import io.aplomb.linux.PortRules;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
 * stop also ends its descendants, even those in other sessions. They are kept in a control group,
 * which they cannot leave and others cannot join. Where there is none, they are recognized by their
 * session and their mark ({@link MarkedProcesses}).
 */
final class ProcessAgent implements ResourceAgent {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessAgent.class);

    /** The stop timeout divided by this number is reserved for killing. */
    private static final int KILL_TIME_DIVISOR = 4;

    private static final Duration KILL_LIMIT = Duration.ofSeconds(2);
    private static final long LAUNCH_POLL_MS = 2;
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
        var _ = ProcessParameters.deniedPorts(context.call());
        var _ = ProcessParameters.portRules(context.call());
        var _ = ProcessParameters.outgoing(context.call());
        var _ = ProcessParameters.oomScoreAdj(context.call());
        var _ = LimitsUnit.properties(context.call());
        return ActionResult.DONE;
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException, InterruptedException {
        AgentCall call = context.call();
        ProcessParameters wanted = program.parameters(call);
        ProcessRecord record = new ProcessRecord(paths, call.resource());
        Optional<ProcessStatus> existing = record.running();
        if (existing.isEmpty()) {
            if (paths.executable(wanted.program()).isEmpty()) {
                boolean exists =
                        wanted.program().contains("/") && Files.exists(Path.of(wanted.program()));
                return Failure.of(
                        Failure.Kind.NOT_INSTALLED,
                        wanted.command().getFirst()
                                + (exists
                                        ? " is not executable; run chmod +x on it"
                                        : " does not exist"));
            }
            if (!killRemaining(record, record.targets(call))) {
                return Failure.error("some processes of an earlier start could not be killed");
            }
            program.prepare(call, wanted);
            launch(context, wanted, record);
        }
        return awaitHealth(context, wanted);
    }

    private void launch(AgentContext context, ProcessParameters wanted, ProcessRecord record)
            throws IOException, InterruptedException {
        AgentCall call = context.call();
        Optional<ControlGroup> group = createControlGroup(call, record);
        ProgramLaunch launch = new ProgramLaunch(context, wanted, group);
        ChildProcess child = launch.start();
        Optional<ProcessStatus> process = ProcessTable.status(child.pid());
        if (process.isPresent()) {
            record.write(process.get(), group);
        }
        clearExitReason(call.resource());
        children.put(call.resource(), child);
        exitWatcher.watch(
                "child " + child.pid(),
                ProcessDescriptor.open(child.pid()),
                () -> recordExit(call.resource()));
        launch.writePidFile(child.pid());
        // Bounded by the timeout of the start, which interrupts this thread.
        while (process.isPresent()
                && ProgramLaunch.isPreparing(child.pid())
                && !awaitExit(process.get(), LAUNCH_POLL_MS)) {
            LOG.trace("{}: the program has not started yet", call.resource());
        }
    }

    static Optional<ControlGroup> createControlGroup(AgentCall call, ProcessRecord record)
            throws IOException, InterruptedException {
        Optional<ControlGroup> group = record.newControlGroup(call);
        if (group.isPresent()) {
            LimitsUnit.start(call, group.get());
            group.get().create();
        }
        denyPorts(call, group);
        Optional<PortRules> rules = ProcessParameters.portRules(call);
        if (rules.isPresent()) {
            group.orElseThrow(() -> new IOException("port_rules needs a control group"))
                    .apply(rules.get());
        }
        limitDestinations(call, group);
        return group;
    }

    /** Only in a lab without root, which reaches no other network, may the limit have no effect. */
    private static void limitDestinations(AgentCall call, Optional<ControlGroup> group)
            throws IOException {
        List<OutgoingRule> rules = ProcessParameters.outgoing(call);
        try {
            if (!rules.isEmpty() && SystemAccount.canSwitch()) {
                group.orElseThrow(() -> new IOException("there is no control group"))
                        .limitDestinations(rules);
            }
        } catch (IOException unsupported) {
            throw new IOException(
                    "its outgoing connections cannot be limited, which needs control groups of version 2 and eBPF: "
                            + unsupported.getMessage(),
                    unsupported);
        }
    }

    /** The program also starts on a machine that cannot enforce this, such as most containers. */
    private static void denyPorts(AgentCall call, Optional<ControlGroup> group)
            throws InvalidParameterException {
        List<Integer> ports = ProcessParameters.deniedPorts(call);
        try {
            if (!ports.isEmpty()) {
                group.orElseThrow(() -> new IOException("there is no control group"))
                        .denyPorts(ports);
            }
        } catch (IOException unsupported) {
            LOG.warn(
                    "{}: denied_ports has no effect: {}",
                    call.resource(),
                    unsupported.getMessage());
        }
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
    public MonitorResult monitor(AgentContext context) throws IOException, InterruptedException {
        AgentCall call = context.call();
        ProcessRecord record = new ProcessRecord(paths, call.resource());
        if (record.running().isPresent()) {
            Optional<Failure> failure = program.health(context, program.parameters(call));
            return failure.isPresent() ? failure.get() : MonitorResult.RUNNING;
        }
        if (!TargetProcesses.of(record.targets(call)).isEmpty()) {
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
        List<StopStep.Target> targets = record.targets(call);
        if (main.isPresent()) {
            int signal = ProcessParameters.stopSignal(call);
            long graceTimeoutMs = call.timeoutMs() - call.timeoutMs() / KILL_TIME_DIVISOR;
            boolean ended =
                    new GracefulStop(targets, signal, Duration.ofMillis(graceTimeoutMs))
                            .run(main.get());
            LOG.info(
                    "{}: {}",
                    call.resource(),
                    ended ? "ended" : "did not exit in time, killing it");
            if (!ended) {
                new ForcedStop(paths, call.resource()).mark();
            }
        }
        if (!killRemaining(record, targets)) {
            return Failure.error("some processes could not be killed");
        }
        return ActionResult.DONE;
    }

    /** Kills the remaining processes of the resource and forgets them, unless one survives. */
    static boolean killRemaining(ProcessRecord record, List<StopStep.Target> targets)
            throws IOException, InterruptedException {
        for (StopStep.Target target : targets) {
            TargetProcesses.killAtOnce(target);
        }
        if (!ProcessKiller.kill(() -> TargetProcesses.of(targets), KILL_LIMIT)) {
            return false;
        }
        for (StopStep.Target target : targets) {
            if (target instanceof StopStep.ControlGroup(String path)) {
                ControlGroup group = new ControlGroup(Path.of(path));
                group.remove();
                LimitsUnit.stop(group);
            }
        }
        record.delete();
        return true;
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        return emergencyStopPlan(paths, call);
    }

    static Optional<EmergencyStopPlan> emergencyStopPlan(AgentPaths paths, AgentCall call) {
        List<StopStep.Target> targets = new ProcessRecord(paths, call.resource()).targets(call);
        long graceMs = call.timeoutMs() / KILL_TIME_DIVISOR;
        return Optional.of(
                new EmergencyStopPlan(
                        List.of(),
                        List.of(new StopStep.Kill(targets.getFirst(), graceMs, call.timeoutMs())),
                        List.of(),
                        targets));
    }

    @Override
    public Set<Integer> mainProcesses(AgentCall call) {
        return new ProcessRecord(paths, call.resource())
                .running()
                .map(main -> Set.of(main.pid()))
                .orElse(Set.of());
    }
}
