package io.aplomb.cluster.schedule;

import io.aplomb.cluster.rules.Scores;

/**
 * A colocation constraint: places a dependent resource with, or apart from, a primary resource.
 *
 * @param attribute the node attribute that must be equal on both nodes; {@code #uname} for the same
 *     node
 * @param dependentRole the dependent's role that the constraint applies to; UNKNOWN for any
 * @param influence whether the dependent's preferences affect the primary's placement
 */
record Colocation(
        String id,
        String attribute,
        Resource dependent,
        Resource primary,
        Role dependentRole,
        Role primaryRole,
        int score,
        boolean influence) {

    boolean mandatory() {
        return score >= Scores.INFINITY;
    }

    boolean forbids() {
        return score <= -Scores.INFINITY;
    }

    boolean onNodes() {
        return attribute.equals("#uname");
    }

    @Override
    public String toString() {
        return id;
    }
}
