package io.aplomb.cluster.schedule;

import java.util.List;

/** The transition graph: actions, each with the actions that must precede it. */
record Graph(List<Synapse> synapses) {

    /**
     * One action of the graph.
     *
     * @param priority the action is skipped if one of higher priority fails
     */
    record Synapse(Action action, List<Action> inputs, int priority) {}
}
