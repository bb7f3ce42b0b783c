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

/** Detects the exit of the main processes of resources, for any agent. The processes are identified after a start, or after the first monitor that finds the resource active, from two sources: the agent (a unit's main process, or a PID file named by a parameter) and the resource's marker variables in process environments ({@link MarkedProcesses}). An exit only triggers the monitors, which decide whether the resource has failed. After a successful monitor, the processes are identified again. */
final class MainProcessWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MainProcessWatch.class);

    /** Number of polls while waiting for the parent to reap a process. A parent that takes longer is assumed to hang. */
    private static final int PARENT_LOOKS = 6_000;

    private static final int SHORT_LOOKS = 5;
    private static final long PARENT_LOOK_MS = 5;

    private final AgentPlaces places;
    private final DeathWatch deaths;
    private final ExecutorListener listener;
    private final Consumer<String> died;

    /** Resources whose processes have been identified, including those that have none. */
    private final Set<String> known = ConcurrentHashMap.newKeySet();

    /** Creates a watch. @param died receives the resource name, usually on the watcher thread */
    MainProcessWatch(
            AgentPlaces places,
            DeathWatch deaths,
            ExecutorListener listener,
            Consumer<String> died) {
        this.places = places;
        this.deaths = deaths;
        this.listener = listener;
        this.died = died;
    }

    /** Stops watching a resource before an operation that may replace its processes. */
    void before(AgentCall call) {
        switch (call.operation()) {
            case "start", "stop", "promote", "demote", "migrate_from", "migrate_to" ->
                    forget(call.resource());
            default -> {}
        }
    }

    /** Starts watching an active resource after an operation's result has been reported. */
    void after(Agent agent, AgentCall call, AgentAnswer answer) {
        switch (call.operation()) {
            case "start", "promote", "demote", "migrate_from", "monitor" -> {
                if (agent.leavesProcesses()
                        && Ocf.isActive(answer.rc())
                        && known.add(call.resource())) {
                    follow(agent, call);
                }
            }
            default -> {}
        }
    }

    private void forget(String resource) {
        known.remove(resource);
        deaths.forget(owner(resource));
    }

    private static String owner(String resource) {
        return "main " + resource;
    }

    private void follow(Agent agent, AgentCall call) {
        String resource = call.resource();
        deaths.forget(owner(resource));
        Map<Integer, ProcessStatus> marked = MarkedProcesses.of(places, resource);
        Set<Integer> main = new HashSet<>(MarkedProcesses.roots(marked, Children.own()));
        main.addAll(agent.mainProcesses(call));
        for (int pid : main) {
            Optional<ProcessStatus> seen =
                    Optional.ofNullable(marked.get(pid)).or(() -> ProcessTable.running(pid));
            seen.ifPresent(process -> follow(resource, process));
        }
        if (!main.isEmpty()) {
            LOG.debug("{}: processes {}", resource, main);
            listener.follows(resource, main);
        }
    }

    private void follow(String resource, ProcessStatus seen) {
        try {
            ProcessDescriptor process = ProcessDescriptor.open(seen.pid());
            // The PID may have been reused since it was read.
            if (ProcessTable.running(seen.pid()).filter(seen::isSame).isEmpty()) {
                process.close();
                ended(resource, seen.pid());
                return;
            }
            deaths.watch(owner(resource), process, () -> ended(resource, seen.pid()));
        } catch (SystemCallException gone) {
            ended(resource, seen.pid());
        }
    }

    private void ended(String resource, int pid) {
        try {
            Orphans.forget(pid);
        } catch (SystemCallException refused) {
            LOG.debug("process {}: {}", pid, refused.getMessage());
        }
        if (known.remove(resource)) {
            LOG.info("{}: process {} has exited; running the monitors now", resource, pid);
            if (ProcessTable.status(pid).isEmpty()) {
                died.accept(resource);
            } else {
                Thread _ = Thread.ofVirtual().start(() -> awaitParent(resource, pid));
            }
        }
    }

    /** Waits for the parent to reap a dead process. Until then the PID stays in use, and an agent that tests it with {@code kill -0} considers it alive. This normally takes microseconds; if it takes longer, the monitors run both before and after the reaping. */
    private void awaitParent(String resource, int pid) {
        try {
            for (int look = 0; look < PARENT_LOOKS; look++) {
                if (ProcessTable.status(pid).isEmpty()) {
                    died.accept(resource);
                    return;
                }
                if (look == SHORT_LOOKS) {
                    died.accept(resource);
                }
                Thread.sleep(PARENT_LOOK_MS);
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        known.forEach(resource -> deaths.forget(owner(resource)));
        known.clear();
    }
}
