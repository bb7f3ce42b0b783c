package io.aplomb.cluster.agent;

import io.aplomb.cluster.watchdog.Hold.Removal;
import io.aplomb.cluster.watchdog.Step;
import java.util.List;
import java.util.Map;

/**
 * How to be rid of a resource without this program: for the guard.
 *
 * @param removals addresses that go first of all
 * @param stop ways to stop it, tried in order until one succeeds
 * @param demote ways to demote it; empty where the agent knows none
 * @param processes what belongs to it, and is killed when there is no time for stopping in order
 */
record Relief(
        List<Removal> removals, List<Step> stop, List<Step> demote, List<Step.Target> processes) {

    Relief {
        removals = List.copyOf(removals);
        stop = List.copyOf(stop);
        demote = List.copyOf(demote);
        processes = List.copyOf(processes);
    }

    /** Of something that no process belongs to. */
    Relief(List<Removal> removals, List<Step> stop, List<Step> demote) {
        this(removals, stop, demote, List.of());
    }

    /** By one program. */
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
