package io.aplomb.cluster.agent;

import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.cluster.watchdog.TargetProcesses;
import io.aplomb.host.time.Poll;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.ProcessTable.Disposition;
import io.aplomb.linux.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of a stop in which a program's processes can exit by themselves. Not thread-safe.
 *
 * <p>Many programs take a second signal as an order to exit at once, and many stop their children
 * in an order of their own. The signal is therefore not sent to all processes together. The main
 * process gets it first, and each other process when its parent has exited, so that it also reaches
 * a program behind a shell or npm. A parent with a handler may have passed the signal on before it
 * exited, so a child that also has a handler gets it only after half of the time.
 */
final class GracefulStop {
    private static final int NO_MAIN_PROCESS = -1;

    private final List<StopStep.Target> targets;
    private final int signal;
    private final Duration limit;
    private final Poll poll;

    /** The processes before the first signal, after which a program may remove its handler. */
    private final Map<Integer, Member> initial = new HashMap<>();

    private final Set<Integer> signalled = new HashSet<>();

    private record Member(int parent, Disposition disposition) {}

    /** Examines the processes, and begins the time that they have together. */
    GracefulStop(List<StopStep.Target> targets, int signal, Duration limit) throws IOException {
        this.targets = targets;
        this.signal = signal;
        this.limit = limit;
        this.poll = new Poll(limit);
        for (int pid : TargetProcesses.of(targets)) {
            ProcessTable.running(pid)
                    .map(
                            status ->
                                    new Member(
                                            status.parent(), ProcessTable.disposition(pid, signal)))
                    .ifPresent(member -> initial.put(pid, member));
        }
    }

    /** Stops a program, beginning with its main process. Returns false if the time runs out. */
    boolean run(ProcessStatus main) throws IOException, InterruptedException {
        send(main.pid());
        return poll.until(() -> advance(main.pid()));
    }

    /** Stops a program whose main process is not known. Returns false if the time runs out. */
    boolean run() throws IOException, InterruptedException {
        return poll.until(() -> advance(NO_MAIN_PROCESS));
    }

    /** Waits for processes that get the signal from elsewhere. Returns false on timeout. */
    boolean await() throws IOException, InterruptedException {
        return poll.until(() -> awaited(NO_MAIN_PROCESS).isEmpty());
    }

    /** Signals the processes whose turn has come, and returns whether all have exited. */
    private boolean advance(int mainPid) throws IOException {
        Map<Integer, ProcessStatus> awaited = awaited(mainPid);
        for (ProcessStatus process : awaited.values()) {
            if (!awaited.containsKey(process.parent())
                    && isDue(process.pid(), awaited.containsKey(mainPid))) {
                send(process.pid());
            }
        }
        return awaited.isEmpty();
    }

    /**
     * Returns the running processes, except for the helpers that have always ignored the signal.
     */
    private Map<Integer, ProcessStatus> awaited(int mainPid) throws IOException {
        Map<Integer, ProcessStatus> awaited = new HashMap<>();
        for (int pid : TargetProcesses.of(targets)) {
            if (pid == mainPid || initialDisposition(pid) != Disposition.IGNORED) {
                ProcessTable.running(pid).ifPresent(status -> awaited.put(pid, status));
            }
        }
        return awaited;
    }

    /** Returns whether a process without a parent in the program gets the signal now. */
    private boolean isDue(int pid, boolean mainRuns) {
        Member member = initial.get(pid);
        if (member == null
                || !initial.containsKey(member.parent())
                || initialDisposition(member.parent()) == Disposition.IGNORED) {
            // The main process may need a helper that runs in the background.
            return !mainRuns;
        }
        boolean mayHaveSignal =
                member.disposition() == Disposition.CAUGHT
                        && initialDisposition(member.parent()) == Disposition.CAUGHT;
        return !mayHaveSignal || poll.elapsed().compareTo(limit.dividedBy(2)) >= 0;
    }

    private Disposition initialDisposition(int pid) {
        Member member = initial.get(pid);
        return member == null ? Disposition.DEFAULT : member.disposition();
    }

    private void send(int pid) throws IOException {
        if (signalled.add(pid)) {
            boolean _ = Processes.signal(pid, signal);
        }
    }
}
