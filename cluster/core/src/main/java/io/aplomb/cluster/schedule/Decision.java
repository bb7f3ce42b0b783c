package io.aplomb.cluster.schedule;

import io.aplomb.cluster.model.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The result of a scheduler run. Not thread-safe. */
public final class Decision {
    private final Cluster cluster;
    private final Graph graph;
    private final String before;
    private @Nullable RelatedResources related;

    Decision(Cluster cluster, Graph graph, String before) {
        this.cluster = cluster;
        this.graph = graph;
        this.before = before;
    }

    /** Returns the cluster status before the transition, as text. */
    public String statusBefore() {
        return before;
    }

    /** Returns the transition summary, one line per resource. */
    public String summary() {
        return SummaryText.of(cluster);
    }

    /** Returns the CIB that the decision was based on. */
    public Element cib() {
        return cluster.cib;
    }

    /** Returns whether the transition has no actions. */
    public boolean isEmpty() {
        return graph.synapses().isEmpty();
    }

    /** Simulates the execution of the transition. */
    public Outcome simulate(List<String> failing) {
        Simulation simulation = new Simulation(cluster, graph, failing);
        simulation.run();
        return new Outcome(
                simulation.text(),
                simulation.cib(),
                simulation.displayCib(),
                simulation.complete());
    }

    /**
     * The result of a simulation.
     *
     * @param text the executed actions, in order
     * @param cib the resulting CIB
     * @param displayCib the resulting CIB plus the entries that crm_simulate writes for cancelled
     *     operations; it treats them as evidence that the resource is active when it prints the
     *     status
     * @param complete whether every action was executed
     */
    public record Outcome(String text, Element cib, Element displayCib, boolean complete) {}

    /**
     * Returns the placement scores and the remaining capacities, one per line.
     *
     * @param scores whether to include the scores
     * @param utilization whether to include the capacities
     */
    public List<String> scores(boolean scores, boolean utilization) {
        return cluster.scores.texts(scores, utilization);
    }

    /** Returns the transition as Pacemaker's {@code transition_graph} XML. */
    public Element graphXml() {
        return GraphXml.of(cluster, graph);
    }

    /** Returns the transition as self-contained steps. */
    public List<Step> steps() {
        return Steps.of(cluster, graph);
    }

    /**
     * Returns the history names of a resource and of those tied to it by a group, a clone, an
     * ordering or a colocation, directly or through resources other than clones.
     */
    public Set<String> relatedTo(String resource) {
        if (related == null) {
            related = new RelatedResources(cluster);
        }
        return related.of(resource);
    }

    /** Returns whether the placement respects the capacities of nodes. */
    public boolean usesUtilization() {
        return !cluster.settings.placementStrategy().equals("default");
    }

    /**
     * Returns the transition graph in the DOT language.
     *
     * @param all whether to include actions that will not be executed
     */
    public String graphDot(boolean all) {
        return GraphDot.of(cluster, graph, all);
    }

    /** Returns the placement trace of each top-level resource. */
    public List<PlacementTrace> placementTraces() {
        return new PlacementTraces(cluster).all();
    }

    /** Returns the placement trace of a resource, or empty if there is none with that name. */
    public Optional<PlacementTrace> placementTrace(String resource) {
        return Optional.ofNullable(new PlacementTraces(cluster).of(resource));
    }

    /** Returns the state of each node. */
    public List<PlacementTrace.NodeState> nodeStates() {
        return new PlacementTraces(cluster).nodeStates();
    }

    /** Returns whether the cluster has quorum. */
    public boolean hasQuorum() {
        return cluster.haveQuorum;
    }

    Cluster cluster() {
        return cluster;
    }

    Graph graph() {
        return graph;
    }
}
