package io.aplomb.cluster.schedule;

import io.aplomb.cluster.rules.Scores;
import java.util.LinkedHashMap;
import java.util.Map;

/** A node with one resource's score for it. */
final class Candidate {

    /** The {@code resource-discovery} mode: whether the resource is probed on the node. */
    enum Discovery {
        ALWAYS,
        NEVER,
        EXCLUSIVE
    }

    final Node node;
    int score;

    /** The number of clone instances placed on the node. */
    int count;

    Discovery discovery = Discovery.ALWAYS;

    Candidate(Node node, int score) {
        this.node = node;
        this.score = score;
    }

    Candidate copy() {
        Candidate copy = new Candidate(node, score);
        copy.count = count;
        copy.discovery = discovery;
        return copy;
    }

    void add(int more) {
        score = Scores.add(score, more);
    }

    /** Returns whether the node is available and the score is not negative. */
    boolean usable() {
        return score >= 0 && node.available();
    }

    static Map<Node, Candidate> copyOf(Map<Node, Candidate> table) {
        Map<Node, Candidate> copy = new LinkedHashMap<>();
        table.forEach((node, candidate) -> copy.put(node, candidate.copy()));
        return copy;
    }

    static boolean anyUsable(Map<Node, Candidate> table) {
        return table.values().stream().anyMatch(Candidate::usable);
    }

    @Override
    public String toString() {
        return node + "=" + Scores.print(score);
    }
}
