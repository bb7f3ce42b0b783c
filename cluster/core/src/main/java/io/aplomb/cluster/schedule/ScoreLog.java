package io.aplomb.cluster.schedule;

import io.aplomb.cluster.rules.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Log of the placement scores, in the format of {@code crm_simulate --show-scores}. */
final class ScoreLog {
    private final List<OutputLine> output = new ArrayList<>();

    /** A score or utilization line. Lines are kept in the order in which they were logged. */
    private record OutputLine(boolean ofUtilization, String text) {}

    void add(Resource resource) {
        String function =
                switch (resource) {
                    case Primitive _ -> "pcmk__primitive_assign";
                    case Group _ -> "pcmk__group_assign";
                    case CloneSet _ -> "pcmk__clone_allocate";
                };
        add(function, resource);
    }

    private void add(String function, Resource resource) {
        if (resource.orphan) {
            return;
        }
        resource.allowed.values().stream()
                .sorted((a, b) -> NodeNames.BY_NAME.compare(a.node, b.node))
                .forEach(candidate -> addLine(function, resource, candidate));
        resource.children().forEach(child -> add(function, child));
    }

    private void addLine(String function, Resource resource, Candidate candidate) {
        addScore(function + ": " + resource.id + " allocation", candidate.node, candidate.score);
    }

    void addPromotion(Resource instance, @Nullable Node node, int score) {
        addScore(instance.id + " promotion", node, score);
    }

    private void addScore(String subject, @Nullable Node node, int score) {
        String where = " score on " + (node == null ? "none" : node.name);
        output.add(new OutputLine(false, subject + where + ": " + Scores.print(score)));
    }

    /** Logs the current remaining capacity of each node. */
    void addCapacities(String label, List<Node> nodes) {
        for (Node node : nodes) {
            String text = label + ": " + node.name + " capacity:" + amounts(node.capacity);
            output.add(new OutputLine(true, text));
        }
    }

    /** Logs the capacity that a resource uses on its assigned node. */
    void addUse(Primitive resource, Node node) {
        String where = resource.id + " utilization on " + node.name + ':';
        String text = "pcmk__finalize_assignment: " + where + amounts(resource.utilization);
        output.add(new OutputLine(true, text));
    }

    private static String amounts(Map<String, Integer> amounts) {
        StringBuilder text = new StringBuilder();
        amounts.forEach((kind, amount) -> text.append(' ').append(kind).append('=').append(amount));
        return text.toString();
    }

    /** Returns the score lines, the utilization lines, or both. */
    List<String> texts(boolean scores, boolean utilization) {
        return output.stream()
                .filter(line -> line.ofUtilization() ? utilization : scores)
                .map(OutputLine::text)
                .toList();
    }
}
