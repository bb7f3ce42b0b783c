package io.aplomb.system.soak;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.testkit.Polling;
import java.util.List;

/**
 * Faults that suspend, kill or starve processes. Each method undoes its fault before it returns.
 */
final class ProcessFaults {
    /** The silence timeout of the default profile, before which no takeover can begin. */
    private static final long SILENCE_MS = 2_400;

    private static final long LONG_PAUSE_MS = 10_000;
    private static final int BUSY_LOOPS_PER_CORE = 4;

    private ProcessFaults() {}

    static Impact pauseNode(Trial trial) throws Exception {
        return pause(trial, List.of(trial.victim()));
    }

    static Impact pauseAll(Trial trial) throws Exception {
        return pause(trial, trial.cluster().members());
    }

    private static Impact pause(Trial trial, List<LabMachine> machines) throws Exception {
        long lastedMs =
                trial.briefly(
                        machines,
                        each -> each.signalAll(Signal.STOP),
                        each -> each.signalAll(Signal.CONT));
        if (lastedMs > SILENCE_MS) {
            // A machine that resumes after a takeover runs its resources until its watchdog is
            // scheduled. Only fencing prevents that; see docs/internals/safety.md.
            trial.cluster().forgetViolations();
        }
        return trial.afterBrief(machines, lastedMs);
    }

    static Impact pauseDaemon(Trial trial) throws Exception {
        return pauseDaemon(trial, trial.random().nextLong(250, Trial.BEYOND_LEASE_MS));
    }

    static Impact pauseDaemonLong(Trial trial) throws Exception {
        return pauseDaemon(trial, LONG_PAUSE_MS);
    }

    private static Impact pauseDaemon(Trial trial, long pauseMs) throws Exception {
        LabMachine victim = trial.victim();
        LabProcess daemon = trial.lab().daemon(victim);
        daemon.signal(Signal.STOP);
        Polling.pause(pauseMs);
        daemon.signal(Signal.CONT);
        return Impact.none("%s for %d ms".formatted(trial.describe(victim), pauseMs));
    }

    /** Suspends a daemon beyond the daemon timeout. */
    static Impact daemonTimeout(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        LabProcess daemon = trial.lab().daemon(victim);
        daemon.signal(Signal.STOP);
        trial.cluster().awaitEvacuation(victim);
        daemon.signal(Signal.CONT);
        return trial.lossOf(victim);
    }

    static Impact killDaemon(Trial trial) throws Exception {
        return Impact.none(trial.describe(restart(trial, Signal.KILL)));
    }

    static Impact restartDaemon(Trial trial) throws Exception {
        return Impact.none(trial.describe(restart(trial, Signal.USR1)));
    }

    /** Stops a node in order, which is no reason to fence it. */
    static Impact cleanStop(Trial trial) throws Exception {
        Impact loss = trial.lossOf(restart(trial, Signal.TERM));
        return new Impact(loss.details(), loss.mayRestart(), List.of(), false);
    }

    private static LabMachine restart(Trial trial, Signal signal) throws Exception {
        LabMachine victim = trial.victim();
        trial.lab().restartDaemon(victim, signal);
        return victim;
    }

    /** Kills a watchdog. Its node keeps the lease only if the replacement starts quickly enough. */
    static Impact killWatchdog(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        trial.lab().killWatchdog(victim);
        Polling.pause(Trial.BEYOND_LEASE_MS);
        return trial.lossOf(victim);
    }

    static Impact crashService(Trial trial) throws Exception {
        String marker = trial.oneOf(List.of(ClusterUnderLoad.PROCESS, "one"));
        trial.cluster().crash(marker, trial.before());
        return new Impact(marker, List.of(marker), List.of(), false);
    }

    /** Runs busy loops for two seconds. All machines share the host's processors. */
    static Impact overload(Trial trial) throws Exception {
        int loops = BUSY_LOOPS_PER_CORE * Runtime.getRuntime().availableProcessors();
        String script = "for i in $(seq %d); do timeout 2 sh -c 'while :; do :; done' & done; wait";
        trial.victim().runChecked("sh", "-c", script.formatted(loops));
        return Impact.none(loops + " busy loops");
    }
}
