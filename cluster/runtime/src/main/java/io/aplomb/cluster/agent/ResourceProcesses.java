package io.aplomb.cluster.agent;

import io.aplomb.cluster.watchdog.TargetProcesses;
import java.io.IOException;
import java.util.Set;

/** The processes of a resource whose program a built-in agent has started. Thread-safe. */
public record ResourceProcesses(AgentPaths paths, String resource) {
    /** Returns the running processes; none for a resource of another agent or machine. */
    public Set<Integer> pids() throws IOException {
        return TargetProcesses.of(
                new ProcessRecord(paths, resource).runningTarget().stream().toList());
    }
}
