package io.aplomb.cluster.schedule;

import io.aplomb.cluster.rules.Scores;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Applies colocations: to the dependent's placement first, then to its role. */
final class Colocations {
    private final Cluster cluster;
    private final Placement placement;

    Colocations(Cluster cluster, Placement placement) {
        this.cluster = cluster;
        this.placement = placement;
    }

    /** Adds a colocation to the cluster and to both its resources. */
    static void add(Cluster cluster, Colocation colocation) {
        if (colocation.score() == 0) {
            return;
        }
        insert(colocation.dependent().colocationsAsDependent, colocation, Colocation::primary);
        insert(colocation.primary().colocationsAsPrimary, colocation, Colocation::dependent);
        cluster.colocations.add(colocation);
        if (colocation.forbids()) {
            keepApart(
                    cluster,
                    colocation.dependent(),
                    colocation.dependentRole(),
                    colocation.primary(),
                    colocation.primaryRole());
            keepApart(
                    cluster,
                    colocation.primary(),
                    colocation.primaryRole(),
                    colocation.dependent(),
                    colocation.dependentRole());
        }
    }

    /** Orders the first resource to leave a node before the second arrives. */
    private static void keepApart(
            Cluster cluster, Resource first, Role firstRole, Resource then, Role thenRole) {
        List<String> leaving =
                switch (firstRole) {
                    case PROMOTED -> List.of(Task.DEMOTE);
                    case UNPROMOTED -> List.of(Task.STOP, Task.PROMOTE);
                    default -> List.of(Task.STOP);
                };
        List<String> arriving =
                switch (thenRole) {
                    case PROMOTED -> List.of(Task.PROMOTE);
                    case UNPROMOTED -> List.of(Task.START, Task.DEMOTE);
                    default -> List.of(Task.START);
                };
        Orderings orderings = new Orderings(cluster);
        for (String leave : leaving) {
            for (String arrive : arriving) {
                orderings.tasks(first, leave, then, arrive, OrderingFlags.ANTI_COLOCATION);
            }
        }
    }

    /**
     * Inserts a colocation, sorted by the other resource's priority, then its type (clones first),
     * then the constraint id.
     */
    static void insert(
            List<Colocation> list, Colocation added, Function<Colocation, Resource> other) {
        Comparator<Colocation> order =
                Comparator.<Colocation>comparingInt(c -> -other.apply(c).priority)
                        .thenComparingInt(c -> -size(other.apply(c)))
                        .thenComparing(c -> !isPromotable(other.apply(c)))
                        .thenComparing(Colocation::id);
        int at = 0;
        while (at < list.size() && order.compare(added, list.get(at)) >= 0) {
            at++;
        }
        list.add(at, added);
    }

    private static boolean isPromotable(Resource resource) {
        return resource instanceof CloneSet && resource.promotable;
    }

    private static int size(Resource resource) {
        return switch (resource) {
            case Primitive _ -> 1;
            case Group _ -> 2;
            case CloneSet _ -> 3;
        };
    }

    private enum Effect {
        NOTHING,
        PLACE,
        ROLE
    }

    /** Applies a colocation to its dependent, for any combination of resource types. */
    void apply(Resource dependent, Resource primary, Colocation colocation) {
        switch (dependent) {
            case Primitive primitive -> applyTo(primitive, primary, colocation);
            case Group group -> {
                if (group.colocated) {
                    apply(group.first(), primary, colocation);
                } else if (!colocation.mandatory()) {
                    group.members.forEach(member -> apply(member, primary, colocation));
                }
            }
            case CloneSet _ -> {}
        }
    }

    private void applyTo(Primitive dependent, Resource primary, Colocation colocation) {
        switch (primary) {
            case Primitive single -> applySingle(dependent, single, colocation);
            case Group group -> {
                if (group.provisional || group.members.isEmpty()) {
                    return;
                }
                if (group.colocated) {
                    applySingle(
                            dependent,
                            colocation.mandatory() ? group.last() : group.first(),
                            colocation);
                } else if (!colocation.mandatory()) {
                    group.members.forEach(member -> applySingle(dependent, member, colocation));
                }
            }
            case CloneSet clone -> applyClone(dependent, clone, colocation);
        }
    }

    private void applySingle(Primitive dependent, Primitive primary, Colocation colocation) {
        switch (effect(dependent, primary, colocation)) {
            case NOTHING -> {}
            case PLACE -> applyToPlacement(dependent, primary, colocation);
            case ROLE -> applyToRole(dependent, primary, colocation);
        }
    }

    private static Effect effect(Primitive dependent, Primitive primary, Colocation colocation) {
        if (primary.provisional) {
            return Effect.NOTHING;
        }
        if (!colocation.dependentRole().below(Role.UNPROMOTED)
                && dependent.parent != null
                && dependent.parent.promotable
                && !dependent.provisional) {
            return Effect.ROLE;
        }
        if (!dependent.provisional) {
            return Effect.NOTHING;
        }
        boolean otherRole =
                (colocation.dependentRole() != Role.UNKNOWN
                                && colocation.dependentRole() != dependent.nextRole)
                        || (colocation.primaryRole() != Role.UNKNOWN
                                && colocation.primaryRole() != primary.nextRole);
        return otherRole ? Effect.NOTHING : Effect.PLACE;
    }

    static @Nullable String value(@Nullable Node node, Colocation colocation) {
        if (node == null) {
            return null;
        }
        return colocation.onNodes() ? node.name : node.attribute(colocation.attribute());
    }

    private static boolean same(@Nullable String one, @Nullable String other) {
        return one == null ? other == null : one.equalsIgnoreCase(other);
    }

    private static void applyToPlacement(
            Primitive dependent, Primitive primary, Colocation colocation) {
        Node primaryNode = primary.assigned;
        int score = colocation.score();
        if (primaryNode == null && score < 0) {
            return;
        }
        String value = value(primaryNode, colocation);
        Map<Node, Candidate> scores = Candidate.copyOf(dependent.allowed);
        for (Candidate candidate : scores.values()) {
            if (primaryNode == null) {
                candidate.add(-score);
            } else if (same(value(candidate.node, colocation), value)) {
                if (!colocation.mandatory()) {
                    candidate.add(score);
                }
            } else if (colocation.mandatory()) {
                candidate.score = -Scores.INFINITY;
            }
        }
        if (colocation.mandatory() || colocation.forbids() || Candidate.anyUsable(scores)) {
            dependent.allowed.clear();
            dependent.allowed.putAll(scores);
        }
    }

    private static void applyToRole(Primitive dependent, Primitive primary, Colocation colocation) {
        if (primary.assigned == null || dependent.assigned == null) {
            return;
        }
        if (!same(value(dependent.assigned, colocation), value(primary.assigned, colocation))) {
            if (colocation.mandatory() && colocation.dependentRole() == Role.PROMOTED) {
                dependent.priority = -Scores.INFINITY;
            }
            return;
        }
        if (colocation.primaryRole() != Role.UNKNOWN
                && colocation.primaryRole() != primary.nextRole) {
            return;
        }
        int sign = colocation.dependentRole() == Role.UNPROMOTED ? -1 : 1;
        dependent.priority = Scores.add(sign * colocation.score(), dependent.priority);
    }

    private void applyClone(Primitive dependent, CloneSet primary, Colocation colocation) {
        if (primary.provisional) {
            return;
        }
        if (primary.promotable && colocation.primaryRole() != Role.UNKNOWN) {
            if (dependent.provisional) {
                placeWithRole(dependent, primary, colocation);
                return;
            }
            if (colocation.dependentRole() == Role.PROMOTED) {
                roleWithRole(dependent, primary, colocation);
                return;
            }
        }
        if (colocation.dependent() instanceof CloneSet whole
                && whole.metaIsTrue("interleave", false)
                && perNode(whole) == perNode(primary)) {
            interleave(dependent, primary, colocation);
        } else if (colocation.mandatory()) {
            Set<Node> primaryNodes = new LinkedHashSet<>();
            for (Resource instance : primary.instances) {
                Node primaryNode = Instances.singleNode(instance, false);
                if (primaryNode != null && !Instances.anyBlocked(instance)) {
                    primaryNodes.add(primaryNode);
                }
            }
            restrictTo(dependent, primaryNodes);
        } else {
            primary.instances.forEach(instance -> applyTo(dependent, instance, colocation));
        }
    }

    private static int perNode(Resource resource) {
        return resource instanceof CloneSet clone && clone.unique ? clone.maxPerNode : 1;
    }

    private void interleave(Primitive dependent, CloneSet primary, Colocation colocation) {
        Resource partner = Instances.compatible(cluster, dependent, primary, Role.UNKNOWN, false);
        if (partner != null) {
            apply(dependent, partner, colocation);
        } else if (colocation.mandatory()) {
            placement.assign(dependent, null, true);
        }
    }

    private static void restrictTo(Primitive dependent, Set<Node> primaryNodes) {
        for (Candidate candidate : dependent.allowed.values()) {
            if (!primaryNodes.contains(candidate.node)) {
                candidate.score = -Scores.INFINITY;
            }
        }
    }

    private static void placeWithRole(
            Primitive dependent, CloneSet primary, Colocation colocation) {
        Set<Node> primaryNodes = new LinkedHashSet<>();
        for (Resource instance : primary.instances) {
            Node primaryNode = Instances.singleNode(instance, false);
            if (primaryNode == null || instance.roleNext() != colocation.primaryRole()) {
                continue;
            }
            primaryNodes.add(primaryNode);
            if (!colocation.mandatory()) {
                String value = value(primaryNode, colocation);
                for (Candidate candidate : dependent.allowed.values()) {
                    if (same(value(candidate.node, colocation), value)) {
                        candidate.add(colocation.score());
                    }
                }
            }
        }
        // A promoted-with-promoted colocation must not prevent the dependent from starting.
        boolean bothPromoted =
                colocation.dependentRole() == Role.PROMOTED
                        && colocation.primaryRole() == Role.PROMOTED;
        if (colocation.mandatory() && !bothPromoted) {
            for (Candidate candidate : dependent.allowed.values()) {
                if (primaryNodes.contains(candidate.node)) {
                    candidate.add(scoreAt(primary, candidate.node));
                } else {
                    candidate.score = -Scores.INFINITY;
                }
            }
        }
    }

    private static int scoreAt(CloneSet primary, Node node) {
        for (Resource instance : primary.instances) {
            if (Instances.singleNode(instance, false) == node) {
                Candidate candidate = instance.allowed.get(node);
                return candidate == null ? 0 : candidate.score;
            }
        }
        return 0;
    }

    private void roleWithRole(Primitive dependent, CloneSet primary, Colocation colocation) {
        Resource partner =
                Instances.compatible(cluster, dependent, primary, colocation.primaryRole(), false);
        if (partner != null) {
            dependent.priority = Scores.add(dependent.priority, colocation.score());
        } else if (colocation.mandatory()) {
            dependent.priority = -Scores.INFINITY;
        }
    }
}
