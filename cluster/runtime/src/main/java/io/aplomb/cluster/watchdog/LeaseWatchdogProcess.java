package io.aplomb.cluster.watchdog;

import io.aplomb.base.Check;
import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.path.PathProber;
import io.aplomb.cluster.path.PathReport;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.HardwareWatchdogSettings;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import io.aplomb.linux.BootTimer;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Poller;
import io.aplomb.linux.SignalDisposition;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Main class of the lease watchdog process. Its main thread waits for commands, deadlines and the
 * exit of child processes, and applies the effects of {@link LeaseWatchdogCore}. {@link
 * LeaseWatchdog} starts it; it is not meant to be run by hand.
 *
 * <p>Reacting to an expired lease needs no disk access and little memory: the pages are locked, a
 * warm-up has loaded the classes, and addresses are removed through netlink. Where permitted, the
 * process has real-time priority and is exempt from the OOM killer.
 */
public final class LeaseWatchdogProcess {

    private static final int SIGHUP = 1;
    private static final int SIGINT = 2;
    private static final int SIGUSR1 = 10;
    private static final int SIGTERM = 15;

    /** Exit code for an internal error: EX_SOFTWARE of sysexits(3). */
    private static final int EX_SOFTWARE = 70;

    /**
     * Limit on errors, so that a bug that recurs in every iteration cannot cause an endless loop.
     */
    private static final int MAX_ERRORS = 100;

    /** Interval of the checks whether a process without a daemon may exit. */
    private static final long IDLE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Time for the daemon that has started this process to attach to it. */
    private static final long ATTACH_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final LeaseWatchdogCore core = new LeaseWatchdogCore();
    private final Deque<WatchdogEvent> events = new ArrayDeque<>();
    private final HardwareWatchdogFeeder hardwareWatchdog = new HardwareWatchdogFeeder();
    private final long startNs = BootClock.nowNs();
    private final Poller poller;
    private final StepRunner runner;
    private final DaemonEndpoint daemon;
    private final MachineActions machine;
    private final HostedService hosted;
    private final String build;
    private final String notes;

    /** Null until the process is initialized. */
    private @Nullable HeartbeatService heartbeats;

    private WatchdogMessage.@Nullable Status published;
    private Optional<HardwareWatchdogSettings> hardwareSettings = Optional.empty();

    /** The reports on the paths that were sent last; null unless the daemon has asked for them. */
    private @Nullable Map<String, PathReport> publishedPaths;

    private long mark;
    private boolean ended;

    private LeaseWatchdogProcess(
            Poller poller,
            NetworkRemover removals,
            StepRunner runner,
            DaemonEndpoint daemon,
            HostedService hosted,
            String build,
            String notes) {
        this.poller = poller;
        this.runner = runner;
        this.build = build;
        this.notes = notes;
        this.daemon = daemon;
        this.hosted = hosted;
        this.machine = new MachineActions(removals, runner, events::add, daemon::report);
    }

    /**
     * Runs until the daemon sends the shutdown command, or until it has stayed away and the
     * resources are stopped. The arguments are the state directory and the build identity.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        run(arguments, HostedService.NONE);
    }

    /**
     * Like {@link #main}, with a service that shares the process. While that is running, the
     * process does not exit when the lease ends, but waits to be initialized again.
     */
    public static void run(String[] arguments, HostedService hosted)
            throws IOException, InterruptedException {
        for (int signal : new int[] {SIGHUP, SIGINT, SIGUSR1, SIGTERM}) {
            SignalDisposition.ignore(signal);
        }
        // A process that has lost a thread must be replaced, not keep running without it.
        Thread.setDefaultUncaughtExceptionHandler(LeaseWatchdogProcess::uncaught);
        Poller poller = Poller.open();
        NetworkRemover removals = NetworkRemover.open();
        StepRunner runner = StepRunner.open();
        WatchdogWarmup.run(removals, runner, poller);
        String notes = ProcessHardening.apply();
        Path state = Path.of(arguments[0]);
        DaemonEndpoint daemon = new DaemonEndpoint(state, () -> wake(poller));
        hosted.open(state, arguments[1]);
        // The daemon's log may not be read any more, and must not block this process or its
        // children.
        Descriptors.silenceStandardStreams();
        while (true) {
            new LeaseWatchdogProcess(poller, removals, runner, daemon, hosted, arguments[1], notes)
                    .runLease();
            if (hosted.state() != HostedService.State.RUNNING) {
                break;
            }
            daemon.disconnect();
            runner.close();
            runner = StepRunner.open();
        }
        hosted.close();
        daemon.close();
        // An orderly exit of the JVM would wait for the threads that are in system calls.
        Runtime.getRuntime().halt(0);
    }

    /** Ends the process, unless the thread is virtual. Only a hosted service has such threads. */
    private static void uncaught(Thread thread, Throwable failure) {
        if (thread.isVirtual()) {
            LoggerFactory.getLogger(LeaseWatchdogProcess.class)
                    .error("thread {} has failed", thread.getName(), failure);
        } else {
            halt(thread, failure);
        }
    }

    private static void halt(Thread thread, Throwable failure) {
        try {
            System.err.println("lease watchdog: " + thread.getName() + ": " + failure);
        } finally {
            Runtime.getRuntime().halt(EX_SOFTWARE);
        }
    }

    private static void wake(Poller poller) {
        try {
            poller.wake();
        } catch (SystemCallException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void runLease() throws IOException {
        try (BootTimer timer = BootTimer.open()) {
            int errors = 0;
            while (!ended) {
                try {
                    runOnce(timer);
                } catch (SystemCallException | RuntimeException failure) {
                    daemon.report(new WatchdogReport.Message("fault: " + failure));
                    errors++;
                    if (errors > MAX_ERRORS) {
                        throw failure;
                    }
                    poller.wake();
                }
            }
        }
        if (heartbeats != null) {
            heartbeats.close();
        }
        hardwareWatchdog.close();
    }

    private void runOnce(BootTimer timer) throws SystemCallException {
        timer.set(Math.min(Math.min(core.dueNs(), hardwareWatchdog.nextNs()), runner.nextPollNs()));
        List<Integer> descriptors = new ArrayList<>(runner.descriptors());
        descriptors.add(timer.fd());
        List<Integer> ready = poller.await(descriptors, daemon.isAttached() ? -1 : IDLE_CHECK_NS);
        if (ready.contains(timer.fd())) {
            timer.acknowledge();
        }
        events.addAll(runner.collect(ready, BootClock.nowNs()));
        deliverEvents();
        daemon.receive(this::receive, this::detached);
        if (heartbeats == null) {
            ended |= !daemon.isAttached() && isUnneeded();
            return;
        }
        HeartbeatService.Snapshot snapshot = updateLease(heartbeats);
        if (snapshot.finished() && !daemon.isAttached()) {
            deliver(new WatchdogEvent.Abandoned());
        }
        long nowNs = BootClock.nowNs();
        hardwareWatchdog.feed(core.shouldFeed(nowNs), nowNs).ifPresent(this::reportMessage);
        publish(snapshot.status());
        publishPaths(heartbeats.paths());
    }

    /** Returns whether a process that has neither a lease nor a daemon may exit. */
    private boolean isUnneeded() {
        return switch (hosted.state()) {
            case UNUSED -> BootClock.nowNs() - startNs > ATTACH_TIMEOUT_NS;
            case RUNNING -> false;
            case STOPPED -> true;
        };
    }

    private void detached() {
        ended |= heartbeats == null && hosted.state() != HostedService.State.RUNNING;
        deliver(new WatchdogEvent.Detached());
    }

    private void receive(WatchdogCommand command) {
        if (command instanceof WatchdogCommand.Initialize(WatchdogState state, int leaseMs)) {
            initialize(state, leaseMs);
        } else if (command instanceof WatchdogCommand.Attach) {
            greet();
        }
        deliver(new WatchdogEvent.CommandReceived(command));
        if (heartbeats != null) {
            forward(command, heartbeats);
        }
    }

    private void initialize(WatchdogState state, int previousLeaseMs) {
        Check.state(heartbeats == null, "the watchdog is already initialized");
        try {
            heartbeats = new HeartbeatService(state, previousLeaseMs, () -> wake(poller));
            heartbeats.start();
        } catch (IOException noSelector) {
            halt(Thread.currentThread(), noSelector);
        }
    }

    private void greet() {
        mark = 0;
        published = null;
        publishedPaths = null;
        Optional<WatchdogState> state = Optional.ofNullable(heartbeats).map(this::state);
        daemon.send(
                new WatchdogMessage.Hello(
                        (int) ProcessHandle.current().pid(), build, notes, state));
    }

    private WatchdogState state(HeartbeatService service) {
        HeartbeatService.Snapshot snapshot = service.snapshot();
        return new WatchdogState(
                core.settings(),
                snapshot.configuration(),
                service.network(),
                snapshot.status().own(),
                core.resources());
    }

    /** Applies the commands that concern more than the core. */
    private void forward(WatchdogCommand command, HeartbeatService service) {
        switch (command) {
            case WatchdogCommand.Initialize _, WatchdogCommand.Configure _ -> {
                updateLease(service);
                configureHardwareWatchdog(core.settings().hardwareWatchdog());
            }
            case WatchdogCommand.ConfigureLease(LeaseConfiguration configuration) -> {
                service.configure(configuration);
                updateLease(service);
            }
            case WatchdogCommand.Surrender(String reason) -> {
                service.surrender(reason);
                updateLease(service);
            }
            case WatchdogCommand.ConfigureNetwork(HeartbeatNetwork network) ->
                    service.configure(network);
            case WatchdogCommand.Keepalive(boolean contact) -> service.keepalive(contact);
            case WatchdogCommand.ProbePaths(PathProber.Settings settings) -> {
                service.configure(settings);
                publishedPaths = Objects.requireNonNullElse(publishedPaths, Map.of());
            }
            case WatchdogCommand.Mark(long number) -> mark = number;
            case WatchdogCommand.Attach _,
                    WatchdogCommand.Register _,
                    WatchdogCommand.Release _,
                    WatchdogCommand.Starting _,
                    WatchdogCommand.Shutdown _ -> {}
        }
    }

    /** Passes the state of the lease to the core, with the time at which that state was read. */
    private HeartbeatService.Snapshot updateLease(HeartbeatService service) {
        HeartbeatService.Snapshot snapshot = service.snapshot();
        LeaseConfiguration configuration = snapshot.configuration();
        WatchdogEvent lease =
                new WatchdogEvent.Lease(
                        snapshot.status().own(), configuration.policy(), configuration.unguarded());
        core.on(lease, snapshot.nowNs()).forEach(this::apply);
        deliverEvents();
        return snapshot;
    }

    private void deliver(WatchdogEvent event) {
        events.add(event);
        deliverEvents();
    }

    private void deliverEvents() {
        while (!events.isEmpty()) {
            core.on(events.remove(), BootClock.nowNs()).forEach(this::apply);
        }
    }

    private void publish(LeaseStatus lease) {
        WatchdogMessage.Status last = published;
        if (last == null
                || last.mark() != mark
                || last.stopping() != core.isStopping()
                || lease.differsFrom(last.lease())) {
            published =
                    new WatchdogMessage.Status(
                            lease, mark, core.isStopping(), core.ids(), hardwareWatchdog.isOpen());
            daemon.send(published);
        }
    }

    private void publishPaths(Map<String, PathReport> paths) {
        if (publishedPaths != null && !publishedPaths.equals(paths)) {
            publishedPaths = paths;
            daemon.send(new WatchdogMessage.Paths(paths));
        }
    }

    /** Opens, replaces or disarms the hardware watchdog, unless its settings are unchanged. */
    private void configureHardwareWatchdog(Optional<HardwareWatchdogSettings> wanted) {
        if (wanted.equals(hardwareSettings)) {
            return;
        }
        hardwareSettings = wanted;
        if (wanted.isPresent()) {
            hardwareWatchdog.open(wanted.get(), BootClock.nowNs()).ifPresent(this::reportMessage);
        } else {
            hardwareWatchdog.disarm();
            hardwareWatchdog.close();
        }
    }

    private void apply(WatchdogEffect effect) {
        switch (effect) {
            case WatchdogEffect.Remove(String id, List<LeasedResource.Removal> what) ->
                    machine.remove(id, what);
            case WatchdogEffect.Kill(List<StopStep.Target> processes) -> machine.kill(processes);
            case WatchdogEffect.KillDaemon(int pid) -> machine.killDaemon(pid);
            case WatchdogEffect.Run(long run, StopStep step) ->
                    runner.start(
                            run,
                            step,
                            BootClock.nowNs(),
                            rc -> new WatchdogEvent.StepEnded(run, rc));
            case WatchdogEffect.Abort(long run) -> runner.abort(run);
            case WatchdogEffect.Fence(int number, SelfFence method) ->
                    machine.fence(number, method);
            case WatchdogEffect.StopFinished(boolean complete) -> {
                Check.present(heartbeats, "heartbeats").stopFinished(complete);
                wake(poller);
            }
            case WatchdogEffect.Report(WatchdogReport report) -> {
                daemon.report(report);
                MachineActions.logToKernel(report);
            }
            case WatchdogEffect.Exit(boolean safe) -> {
                if (safe && !ended) {
                    hardwareWatchdog.disarm();
                    hardwareWatchdog.close();
                }
                ended = true;
            }
        }
    }

    private void reportMessage(String text) {
        daemon.report(new WatchdogReport.Message(text));
    }
}
