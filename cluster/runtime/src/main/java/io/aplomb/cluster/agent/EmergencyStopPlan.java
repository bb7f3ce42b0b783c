package io.aplomb.cluster.agent;

import io.aplomb.cluster.watchdog.LeasedResource.Removal;
import io.aplomb.cluster.watchdog.StopStep;
import java.util.List;
import java.util.Map;

/**
 * Immutable instructions with which the watchdog stops a resource without the daemon's help.
 *
 * @param removals the addresses to remove first
 * @param stop the ways to stop the resource, tried in order until one succeeds
 * @param demote the ways to demote it, or empty if the agent has none
 * @param processes the resource's processes, which are killed if there is no time for an orderly
 *     stop
 */
public record EmergencyStopPlan(
        List<Removal> removals,
        List<StopStep> stop,
        List<StopStep> demote,
        List<StopStep.Target> processes) {

    /** Copies the lists. */
    public EmergencyStopPlan {
        removals = List.copyOf(removals);
        stop = List.copyOf(stop);
        demote = List.copyOf(demote);
        processes = List.copyOf(processes);
    }

    /** Creates a plan for a resource that has no processes. */
    public EmergencyStopPlan(List<Removal> removals, List<StopStep> stop, List<StopStep> demote) {
        this(removals, stop, demote, List.of());
    }

    /** Creates a plan that stops the resource with a single command. */
    public static EmergencyStopPlan command(
            List<String> arguments,
            Map<String, String> environment,
            long timeoutMs,
            StopStep.Target processes) {
        return new EmergencyStopPlan(
                List.of(),
                List.of(new StopStep.Command(arguments, environment, timeoutMs)),
                List.of(),
                List.of(processes));
    }
}
