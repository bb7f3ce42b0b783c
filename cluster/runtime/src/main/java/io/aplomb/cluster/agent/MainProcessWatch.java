package io.aplomb.cluster.agent;

import io.aplomb.linux.Children;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.SystemCallException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects the exit of the main processes of resources, for any agent. The processes are identified
 * after a start, or after the first monitor that finds the resource active, from two sources: the
 * agent (a unit's main process, or a PID file named by a parameter) and the resource's marker
 * variables in process environments ({@link MarkedProcesses}). An exit only triggers the monitors,
 * which decide whether the resource has failed. After a successful monitor, the processes are
 * identified again.
 */
final class MainProcessWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MainProcessWatch.class);

    /**
     * Number of polls while waiting for the parent to reap a process. A parent that takes longer is
     * assumed to hang.
     */
    private static final int MAX_REAP_POLLS = 6_000;

    private static final int EARLY_MONITOR_POLLS = 5;
    private static final long REAP_POLL_MS = 5;

    private final AgentPaths paths;
    private final ProcessExitWatcher exitWatcher;
    private final ExecutorListener listener;
    private final Consumer<String> onExit;

    /** Resources whose processes have been identified, including those that have none. */
    private final Set<String> known = ConcurrentHashMap.newKeySet();

    /**
     * Creates a watch.
     *
     * @param onExit receives the resource name, usually on the watcher thread
     */
    MainProcessWatch(
            AgentPaths paths,
            ProcessExitWatcher exitWatcher,
            ExecutorListener listener,
            Consumer<String> onExit) {
        this.paths = paths;
        this.exitWatcher = exitWatcher;
        this.listener = listener;
        this.onExit = onExit;
    }

    /** Stops watching a resource before an operation that may replace its processes. */
    void before(AgentCall call) {
        switch (call.operation()) {
            case "start", "stop", "promote", "demote", "migrate_from", "migrate_to" ->
                    unwatch(call.resource());
            default -> {}
        }
    }

    /** Starts watching an active resource after an operation's result has been reported. */
    void after(Agent agent, AgentCall call, AgentResult result) {
        switch (call.operation()) {
            case "start", "promote", "demote", "migrate_from", "monitor" -> {
                if (agent.leavesProcesses()
                        && Ocf.isActive(result.rc())
                        && known.add(call.resource())) {
                    watch(agent, call);
                }
            }
            default -> {}
        }
    }

    /** Starts watching a resource that an earlier daemon started. */
    void adopt(Agent agent, AgentCall call) {
        after(agent, call.withOperation("monitor"), AgentResult.of(Ocf.SUCCESS));
    }

    private void unwatch(String resource) {
        known.remove(resource);
        exitWatcher.unwatch(owner(resource));
    }

    private static String owner(String resource) {
        return "main " + resource;
    }

    private void watch(Agent agent, AgentCall call) {
        String resource = call.resource();
        exitWatcher.unwatch(owner(resource));
        Map<Integer, ProcessStatus> marked = MarkedProcesses.of(paths, resource);
        Set<Integer> main = new HashSet<>(MarkedProcesses.roots(marked, Children.ownedPids()));
        main.addAll(agent.mainProcesses(call));
        for (int pid : main) {
            Optional<ProcessStatus> status =
                    Optional.ofNullable(marked.get(pid)).or(() -> ProcessTable.running(pid));
            status.ifPresent(process -> watch(resource, process));
        }
        if (!main.isEmpty()) {
            LOG.debug("{}: processes {}", resource, main);
            listener.processesWatched(resource, main);
        }
    }

    private void watch(String resource, ProcessStatus status) {
        try {
            ProcessDescriptor process = ProcessDescriptor.open(status.pid());
            // The PID may have been reused since it was read.
            if (ProcessTable.running(status.pid()).filter(status::isSame).isEmpty()) {
                process.close();
                handleExit(resource, status.pid());
                return;
            }
            exitWatcher.watch(owner(resource), process, () -> handleExit(resource, status.pid()));
        } catch (SystemCallException gone) {
            handleExit(resource, status.pid());
        }
    }

    private void handleExit(String resource, int pid) {
        try {
            OrphanReaper.reapIfAdopted(pid);
        } catch (SystemCallException refused) {
            LOG.debug("process {}: {}", pid, refused.getMessage());
        }
        if (known.remove(resource)) {
            LOG.info("{}: process {} has exited; running the monitors now", resource, pid);
            if (ProcessTable.status(pid).isEmpty()) {
                onExit.accept(resource);
            } else {
                Thread.ofVirtual().start(() -> awaitReaped(resource, pid));
            }
        }
    }

    /**
     * Waits for the parent to reap a dead process. Until then the PID stays in use, and an agent
     * that tests it with {@code kill -0} considers it alive. This normally takes microseconds; if
     * it takes longer, the monitors run both before and after the reaping.
     */
    private void awaitReaped(String resource, int pid) {
        try {
            for (int poll = 0; poll < MAX_REAP_POLLS; poll++) {
                if (ProcessTable.status(pid).isEmpty()) {
                    onExit.accept(resource);
                    return;
                }
                if (poll == EARLY_MONITOR_POLLS) {
                    onExit.accept(resource);
                }
                Thread.sleep(REAP_POLL_MS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        known.forEach(resource -> exitWatcher.unwatch(owner(resource)));
        known.clear();
    }
}
