package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.HardwareWatchdogSettings;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import io.aplomb.linux.BootTimer;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.MemoryLock;
import io.aplomb.linux.Poller;
import io.aplomb.linux.Scheduling;
import io.aplomb.linux.SignalDisposition;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/**
 * Main class of the lease watchdog process, which reads commands from standard input and writes
 * reports to standard output. A single thread waits for commands, deadlines and the exit of child
 * processes. {@link LeaseWatchdog} starts it; it is not meant to be run by hand.
 *
 * <p>Reacting to an expired lease needs no disk access and little memory: the pages are locked, a
 * warm-up has loaded the classes, and addresses are removed through netlink. Where permitted, the
 * process has real-time priority and is exempt from the OOM killer.
 */
public final class LeaseWatchdogProcess {

    private static final int COMMANDS_FD = 0;
    private static final int REPORTS_FD = 1;
    private static final int ERRORS_FD = 2;
    private static final int READ_BYTES = 1 << 16;

    /** Higher than ordinary user processes, lower than the kernel's own threads. */
    private static final int REAL_TIME_PRIORITY = 60;

    private static final int SIGHUP = 1;
    private static final int SIGINT = 2;
    private static final int SIGTERM = 15;

    /**
     * Limit on errors, so that a bug that recurs in every iteration cannot cause an endless loop.
     */
    private static final int MAX_ERRORS = 100;

    private static final long FLUSH_TIMEOUT_MS = 500;

    private static final Path KERNEL_LOG = Path.of("/dev/kmsg");
    private static final Path SYSRQ_TRIGGER = Path.of("/proc/sysrq-trigger");
    private static final long FENCING_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(30);

    private final LeaseWatchdogCore core = new LeaseWatchdogCore();
    private final LeaseClock clock = new LeaseClock();
    private final LineBuffer input = new LineBuffer();
    private final Deque<WatchdogEvent> events = new ArrayDeque<>();
    private final HardwareWatchdogFeeder hardwareWatchdog = new HardwareWatchdogFeeder();
    private final Poller poller;
    private final BootTimer timer;
    private final NetworkRemover removals;
    private final StepRunner runner;
    private final WatchdogReporter reporter;
    private Optional<HardwareWatchdogSettings> hardwareSettings = Optional.empty();
    private boolean readingCommands = true;
    private boolean ended;
    private int errors;

    private LeaseWatchdogProcess(
            Poller poller,
            BootTimer timer,
            NetworkRemover removals,
            StepRunner runner,
            WatchdogReporter reporter) {
        this.poller = poller;
        this.timer = timer;
        this.removals = removals;
        this.runner = runner;
        this.reporter = reporter;
    }

    /**
     * Runs until the daemon sends the shutdown command, or until the daemon is gone and all
     * resources are stopped. The only argument is the path of the report log.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        for (int signal : new int[] {SIGHUP, SIGINT, SIGTERM}) {
            SignalDisposition.ignore(signal);
        }
        String notes = hardenProcess();
        try (Poller poller = Poller.open();
                BootTimer timer = BootTimer.open();
                NetworkRemover removals = NetworkRemover.open();
                StepRunner runner = StepRunner.open()) {
            WatchdogWarmup.run(removals, runner, poller);
            // Discard standard error, so that child processes cannot block on a log that is not
            // being read.
            Descriptors.dup2(runner.nullFd(), ERRORS_FD);
            WatchdogReporter reporter =
                    new WatchdogReporter(REPORTS_FD, new LeaseWatchdogLog(Path.of(arguments[0])));
            reporter.send(new WatchdogReport.Ready((int) ProcessHandle.current().pid(), notes));
            new LeaseWatchdogProcess(poller, timer, removals, runner, reporter).run();
            reporter.close(FLUSH_TIMEOUT_MS);
        }
    }

    /**
     * Requests the protections that keep this process responsive when the system is overloaded.
     * Returns a description of those that were denied.
     */
    private static String hardenProcess() {
        StringJoiner notes = new StringJoiner("; ");
        attempt(notes, "name", () -> write(Path.of("/proc/self/comm"), "aplomb-guard"));
        attempt(
                notes,
                "exempt from the OOM killer",
                () -> write(Path.of("/proc/self/oom_score_adj"), "-1000"));
        attempt(notes, "locked in memory", MemoryLock::onFault);
        attempt(notes, "real-time priority", () -> Scheduling.allRealTime(REAL_TIME_PRIORITY));
        return notes.toString();
    }

    private static void write(Path file, String text) throws IOException {
        var _ = Files.writeString(file, text, StandardOpenOption.WRITE);
    }

    private interface Attempt {
        void run() throws IOException;
    }

    private static void attempt(StringJoiner notes, String what, Attempt attempt) {
        try {
            attempt.run();
        } catch (IOException refused) {
            notes.add("not " + what + ": " + refused.getMessage());
        }
    }

    private void run() throws SystemCallException {
        while (!ended) {
            try {
                runOnce();
            } catch (SystemCallException | RuntimeException failure) {
                reporter.send(new WatchdogReport.Message("fault: " + failure));
                errors++;
                if (errors > MAX_ERRORS) {
                    throw failure;
                }
            }
        }
        hardwareWatchdog.close();
    }

    private void runOnce() throws SystemCallException {
        timer.set(Math.min(Math.min(core.dueNs(), hardwareWatchdog.nextNs()), runner.nextPollNs()));
        List<Integer> descriptors = new ArrayList<>(runner.descriptors());
        descriptors.add(timer.fd());
        if (readingCommands) {
            descriptors.add(COMMANDS_FD);
        }
        List<Integer> ready = poller.await(descriptors, -1);
        if (ready.contains(timer.fd())) {
            timer.acknowledge();
        }
        if (ready.contains(COMMANDS_FD)) {
            receive();
        }
        events.addAll(runner.collect(ready, BootTimer.nowNs()));
        // Queued after the commands, so that a renewal that arrived in time counts even if it is
        // read late.
        events.add(new WatchdogEvent.Tick());
        while (!events.isEmpty()) {
            core.on(events.remove(), BootTimer.nowNs()).forEach(this::apply);
        }
        long nowNs = BootTimer.nowNs();
        hardwareWatchdog.feed(core.shouldFeed(nowNs), nowNs).ifPresent(this::reportMessage);
    }

    private void receive() throws SystemCallException {
        byte[] bytes = Descriptors.read(COMMANDS_FD, READ_BYTES);
        if (bytes.length == 0) {
            readingCommands = false;
            events.add(new WatchdogEvent.Orphaned());
            return;
        }
        for (String line : input.add(bytes)) {
            try {
                receive(WatchdogCommandCodec.read(line));
            } catch (IllegalArgumentException unreadable) {
                reportMessage("malformed command: " + unreadable.getMessage());
            }
        }
    }

    private void receive(WatchdogCommand command) throws SystemCallException {
        switch (command) {
            case WatchdogCommand.Lease(long deadlineNs, LeaseExpiryPolicy policy) -> {
                long bootNs = BootTimer.nowNs();
                long byBootNs = clock.deadline(deadlineNs, bootNs, System.nanoTime());
                events.add(
                        new WatchdogEvent.CommandReceived(
                                new WatchdogCommand.Lease(byBootNs, policy)));
            }
            case WatchdogCommand.Configure(LeaseWatchdogSettings settings) -> {
                events.add(new WatchdogEvent.CommandReceived(command));
                configureHardwareWatchdog(settings.hardwareWatchdog());
            }
            case WatchdogCommand.Shutdown done -> {
                readingCommands = false;
                events.add(new WatchdogEvent.CommandReceived(done));
            }
            case WatchdogCommand.Register _,
                    WatchdogCommand.Release _,
                    WatchdogCommand.Mark _,
                    WatchdogCommand.StopAll _ ->
                    events.add(new WatchdogEvent.CommandReceived(command));
        }
    }

    /**
     * Opens, replaces or disarms the hardware watchdog. Does nothing if its settings are unchanged.
     */
    private void configureHardwareWatchdog(Optional<HardwareWatchdogSettings> wanted)
            throws SystemCallException {
        if (wanted.equals(hardwareSettings)) {
            return;
        }
        hardwareSettings = wanted;
        if (wanted.isPresent()) {
            hardwareWatchdog.open(wanted.get(), BootTimer.nowNs()).ifPresent(this::reportMessage);
        } else {
            hardwareWatchdog.disarm();
            hardwareWatchdog.close();
        }
        reporter.send(new WatchdogReport.HardwareWatchdog(hardwareWatchdog.isOpen()));
    }

    private void apply(WatchdogEffect effect) {
        switch (effect) {
            case WatchdogEffect.Remove(String id, List<LeasedResource.Removal> what) ->
                    remove(id, what);
            case WatchdogEffect.Kill(List<StopStep.Target> processes) -> {
                if (!runner.kill(processes)) {
                    reportMessage("some processes could not be killed");
                }
            }
            case WatchdogEffect.Run(long run, StopStep step) ->
                    runner.start(run, step, bootNs(), rc -> new WatchdogEvent.StepEnded(run, rc));
            case WatchdogEffect.Abort(long run) -> runner.abort(run);
            case WatchdogEffect.Fence(int number, SelfFence method) -> fence(number, method);
            case WatchdogEffect.Report(WatchdogReport report) -> emit(report);
            case WatchdogEffect.Exit(boolean safe) -> {
                ended = true;
                if (safe) {
                    hardwareWatchdog.disarm();
                }
            }
        }
    }

    private void remove(String id, List<LeasedResource.Removal> what) {
        try {
            removals.remove(what);
            events.add(new WatchdogEvent.Removed(id, true));
        } catch (SystemCallException refused) {
            reportMessage(id + ": " + refused.getMessage());
            events.add(new WatchdogEvent.Removed(id, false));
        }
    }

    private void fence(int number, SelfFence method) {
        switch (method) {
            case SelfFence.Program(List<String> arguments) ->
                    runner.start(
                            fencingRun(number),
                            new StopStep.Command(
                                    arguments, WatchdogLauncher.ENVIRONMENT, FENCING_TIMEOUT_MS),
                            bootNs(),
                            rc -> new WatchdogEvent.FencingEnded(number, rc));
            case SelfFence.SysRq(char key) -> {
                try {
                    write(SYSRQ_TRIGGER, String.valueOf(key));
                } catch (IOException refused) {
                    reportMessage(method + " failed: " + refused.getMessage());
                    events.add(new WatchdogEvent.FencingEnded(number, 1));
                }
            }
        }
    }

    /**
     * Returns a run ID for a fencing method, distinct from the core's run IDs (which start at 0)
     * and from {@code NO_RUN}.
     */
    private static long fencingRun(int number) {
        return TrackedResource.NO_RUN - 1 - number;
    }

    private void emit(WatchdogReport report) {
        reporter.send(report);
        switch (report) {
            case WatchdogReport.Lapsed _,
                    WatchdogReport.AllStopped _,
                    WatchdogReport.SelfFencing _ ->
                    logToKernel(report);
            default -> {
                // Other reports go only to the daemon.
            }
        }
    }

    /**
     * Writes a report to the kernel log, the only log that never blocks and that reaches the
     * console before a reset.
     */
    private static void logToKernel(WatchdogReport report) {
        try {
            byte[] line = ("<4>aplomb-guard: " + report + "\n").getBytes(StandardCharsets.UTF_8);
            var _ = Files.write(KERNEL_LOG, line, StandardOpenOption.WRITE);
        } catch (IOException unavailable) {
            // Containers have no kernel log. The daemon still receives the report.
            return;
        }
    }

    private void reportMessage(String text) {
        reporter.send(new WatchdogReport.Message(text));
    }

    private static long bootNs() {
        try {
            return BootTimer.nowNs();
        } catch (SystemCallException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
