package io.aplomb.cluster.controller;

import com.google.protobuf.ByteString;
import io.aplomb.api.route.Route;
import io.aplomb.cluster.model.Element;
import java.util.List;
import java.util.Locale;

/**
 * The state that a built-in agent keeps for a promotable clone whose roles it decides itself. The
 * roles take effect on the routes in the same commit. Immutable.
 *
 * @param version counts the changes, from 1
 * @param value the agent's own data, which the cluster does not read
 * @param primary the only node on which the scheduler may promote the resource; empty for a state
 *     that has no roles
 * @param primaryServes whether that node has a route
 * @param replicas the nodes that have a route as replicas
 */
public record ResourceState(
        long version,
        ByteString value,
        String primary,
        boolean primaryServes,
        List<String> replicas) {

    /** Copies the list. */
    public ResourceState {
        replicas = List.copyOf(replicas);
    }

    /**
     * Returns the key {@code kind/name}. A resource of type {@code aplomb:KIND} takes its roles
     * from the state whose name is its identifier.
     */
    public static String key(String kind, String name) {
        return kind.toLowerCase(Locale.ROOT) + '/' + name;
    }

    /** Returns the role of a running instance. */
    Route.Role role(String node) {
        if (node.equals(primary)) {
            return primaryServes ? Route.Role.PROMOTED : Route.Role.STOPPED;
        }
        return replicas.contains(node) ? Route.Role.UNPROMOTED : Route.Role.STOPPED;
    }

    /**
     * Applies a change. It also sets the promotion scores, so that the scheduler's promoted role,
     * and whatever is colocated with it, follows the primary.
     */
    static StateMachine.Applied apply(ClusterState state, Command.SetResourceState set) {
        ResourceState known = state.resourceStates().get(set.resource());
        if (set.state().version != (known == null ? 0 : known.version) + 1) {
            return StateMachine.refused(
                    state, "the state of '%s' was changed concurrently".formatted(set.resource()));
        }
        ClusterState changed = state.withResourceState(set.resource(), set.state());
        if (set.state().primary.isEmpty() && (known == null || known.primary.isEmpty())) {
            return StateMachine.accepted(changed);
        }
        String attribute = "master-" + set.resource().substring(set.resource().indexOf('/') + 1);
        for (Member member : state.membership().members()) {
            String node = member.name();
            String score = node.equals(set.state().primary) ? "100" : "-INFINITY";
            Element status = state.status(node);
            if (member.runsResources()
                    && state.isUp(node)
                    && !Cibs.withTransient(status, attribute, score).equals(status)) {
                changed =
                        changed.withNode(node, each -> Cibs.withTransient(each, attribute, score));
            }
        }
        return StateMachine.accepted(changed);
    }
}
