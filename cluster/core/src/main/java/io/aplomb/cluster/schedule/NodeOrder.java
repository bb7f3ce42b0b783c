package io.aplomb.cluster.schedule;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ranks candidate nodes for a resource: by score, by free capacity (balanced strategy), by fewest
 * assigned resources, then the current node, then by name.
 */
final class NodeOrder {
    private NodeOrder() {}

    static List<Candidate> sorted(
            Cluster cluster, Collection<Candidate> candidates, @Nullable Node current) {
        List<Candidate> sorted = new ArrayList<>(candidates);
        sorted.sort(comparator(cluster, current));
        return sorted;
    }

    private static Comparator<Candidate> comparator(Cluster cluster, @Nullable Node current) {
        Comparator<Candidate> order = Comparator.comparingInt(candidate -> -score(candidate));
        String strategy = cluster.settings.placementStrategy();
        if (!strategy.equals("minimal")) {
            if (strategy.equals("balanced")) {
                order = order.thenComparing((a, b) -> Utilization.compareCapacity(b.node, a.node));
            }
            order =
                    order.thenComparingInt(candidate -> candidate.node.assigned.size())
                            .thenComparing(candidate -> candidate.node != current);
        }
        // Plain string order: node10 sorts before node2.
        return order.thenComparing(candidate -> candidate.node.name);
    }

    private static int score(Candidate candidate) {
        return candidate.node.available()
                ? candidate.score
                : -io.aplomb.cluster.rules.Scores.INFINITY;
    }
}
