package io.aplomb.cluster.agent;

import io.aplomb.cluster.watchdog.Hold.Removal;
import io.aplomb.cluster.watchdog.Step;
import java.util.List;
import java.util.Map;

/** Immutable instructions with which the watchdog stops a resource without the daemon's help. @param removals the addresses to remove first @param stop the ways to stop the resource, tried in order until one succeeds @param demote the ways to demote it, or empty if the agent has none @param processes the resource's processes, which are killed if there is no time for an orderly stop */
record Relief(
        List<Removal> removals, List<Step> stop, List<Step> demote, List<Step.Target> processes) {

    Relief {
        removals = List.copyOf(removals);
        stop = List.copyOf(stop);
        demote = List.copyOf(demote);
        processes = List.copyOf(processes);
    }

    /** Creates a plan for a resource that has no processes. */
    Relief(List<Removal> removals, List<Step> stop, List<Step> demote) {
        this(removals, stop, demote, List.of());
    }

    /** Creates a plan that stops the resource with a single command. */
    static Relief command(
            List<String> words,
            Map<String, String> environment,
            long limitMs,
            Step.Target processes) {
        return new Relief(
                List.of(),
                List.of(new Step.Command(words, environment, limitMs)),
                List.of(),
                List.of(processes));
    }
}
