package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The watchdog's actions on the machine, other than running stop steps. Not thread-safe. */
final class MachineActions {

    /** Environment of the watchdog and of the self-fencing programs that it runs. */
    static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", SystemPrograms.PACKAGE_PATH, "LC_ALL", "C.UTF-8");

    private static final int SIGKILL = 9;
    private static final Path KERNEL_LOG = Path.of("/dev/kmsg");
    private static final Path SYSRQ_TRIGGER = Path.of("/proc/sysrq-trigger");
    private static final long FENCING_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(30);

    private final NetworkRemover removals;
    private final StepRunner runner;
    private final Consumer<WatchdogEvent> outcomes;
    private final Consumer<WatchdogReport> reports;

    MachineActions(
            NetworkRemover removals,
            StepRunner runner,
            Consumer<WatchdogEvent> outcomes,
            Consumer<WatchdogReport> reports) {
        this.removals = removals;
        this.runner = runner;
        this.outcomes = outcomes;
        this.reports = reports;
    }

    void remove(String id, List<LeasedResource.Removal> what) {
        try {
            removals.remove(what);
            outcomes.accept(new WatchdogEvent.Removed(id, true));
        } catch (SystemCallException refused) {
            report(id + ": " + refused.getMessage());
            outcomes.accept(new WatchdogEvent.Removed(id, false));
        }
    }

    void kill(List<StopStep.Target> processes) {
        if (!StepRunner.kill(processes)) {
            report("some processes could not be killed");
        }
    }

    void killDaemon(int pid) {
        try {
            Processes.signal(pid, SIGKILL);
        } catch (SystemCallException refused) {
            report("cannot kill the daemon: " + refused.getMessage());
        }
    }

    void fence(int number, SelfFence method) {
        switch (method) {
            case SelfFence.Program(List<String> arguments) ->
                    runner.start(
                            fencingRun(number),
                            new StopStep.Command(arguments, ENVIRONMENT, FENCING_TIMEOUT_MS),
                            BootClock.nowNs(),
                            rc -> new WatchdogEvent.FencingEnded(number, rc));
            case SelfFence.SysRq(char key) -> {
                try {
                    Files.writeString(SYSRQ_TRIGGER, String.valueOf(key), StandardOpenOption.WRITE);
                } catch (IOException refused) {
                    report(method + " failed: " + refused.getMessage());
                    outcomes.accept(new WatchdogEvent.FencingEnded(number, 1));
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

    /**
     * Writes the important reports to the kernel log, the only log that never blocks and that
     * reaches the console before a reset.
     */
    static void logToKernel(WatchdogReport report) {
        if (report instanceof WatchdogReport.Stopped || report instanceof WatchdogReport.Demoted) {
            return;
        }
        try {
            Files.writeString(
                    KERNEL_LOG, "<4>aplomb-guard: " + report + "\n", StandardOpenOption.WRITE);
        } catch (IOException unavailable) {
            // Containers have no kernel log. The daemon still receives the report.
        }
    }

    private void report(String text) {
        reports.accept(new WatchdogReport.Message(text));
    }
}
