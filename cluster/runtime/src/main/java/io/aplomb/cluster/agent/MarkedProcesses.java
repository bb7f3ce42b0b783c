package io.aplomb.cluster.agent;

import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the processes of a resource by the marker variables that they inherit from {@link
 * OcfEnvironment}. This also finds processes that double-fork or start a new session. It misses
 * only those that clear their environment, as {@code su -} does. Other users cannot imitate the
 * marker; see {@link ProcessMark}.
 */
final class MarkedProcesses {

    private static final Logger LOG = LoggerFactory.getLogger(MarkedProcesses.class);

    private MarkedProcesses() {}

    /** Returns the processes of a resource on the given node, in one scan of /proc. */
    static Map<Integer, ProcessStatus> of(AgentPaths paths, String resource) {
        StopStep.Marked mark = OcfEnvironment.mark(paths, resource);
        return with(mark.first(), mark.second());
    }

    /** Returns the processes whose environment contains both entries. */
    static Map<Integer, ProcessStatus> with(String first, String second) {
        Map<Integer, ProcessStatus> found = new HashMap<>();
        try {
            for (int pid : ProcessTable.pids()) {
                List<String> environment = ProcessTable.environment(pid);
                if (environment.contains(first) && environment.contains(second)) {
                    ProcessTable.running(pid).ifPresent(process -> found.put(pid, process));
                }
            }
        } catch (IOException unreadable) {
            LOG.warn("cannot list the processes of {}: {}", second, unreadable.getMessage());
        }
        return found;
    }

    /**
     * Returns the processes whose parent is not in the set. These are the main processes of
     * daemons, as opposed to their short-lived workers.
     *
     * @param sessions the sessions to exclude, which are those of agent programs still running
     */
    static Set<Integer> roots(Map<Integer, ProcessStatus> all, Set<Integer> sessions) {
        return all.values().stream()
                .filter(process -> !sessions.contains(process.session()))
                .filter(process -> !all.containsKey(process.parent()))
                .map(ProcessStatus::pid)
                .collect(Collectors.toSet());
    }
}
