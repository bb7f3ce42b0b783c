package io.aplomb.cluster.controller;

import io.aplomb.api.route.Route.Role;
import io.aplomb.cluster.controller.RouteTable.Instance;
import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Derives from the replicated state where each resource serves. Pure.
 *
 * <p>An instance serves from the result of its start or promotion until its stop or demotion is
 * dispatched, a monitor finds it stopped, or its node's session ends. Without such evidence it
 * keeps its previous role: after a clean-up of its history, after a monitor failure that the
 * scheduler may ignore, and when its node has left it running unmanaged.
 */
final class ServingInstances {
    private static final Set<String> ENDING = Set.of("stop", "demote", "migrate_to");
    private static final Set<String> TRUE = Set.of("true", "yes", "on", "y", "1");

    /** A recurring operation keeps its call id, so the time of the result decides next. */
    private static final Comparator<Element> ORDER =
            Comparator.comparingLong(NodeResources::order)
                    .thenComparingLong(each -> Cibs.number(each.attribute("last-rc-change")))
                    .thenComparing(each -> !each.id().endsWith("_last_failure_0"));

    private final ClusterState state;
    private final Member member;
    private final Map<String, List<Instance>> result;

    /** The histories of the node's instances, by primitive. */
    private final Map<String, List<Element>> histories = new HashMap<>();

    /** The instances on the node whose stop or demotion is pending. */
    private final Set<String> ending = new HashSet<>();

    private ServingInstances(
            ClusterState state, Member member, Map<String, List<Instance>> result) {
        this.state = state;
        this.member = member;
        this.result = result;
        Element status = state.status(member.name());
        for (Element each : status.childOrEmpty("lrm").childOrEmpty("lrm_resources").children()) {
            histories.computeIfAbsent(primitive(each.id()), _ -> new ArrayList<>()).add(each);
        }
        for (PendingRequest each : state.pending()) {
            if (each.node().equals(member.name()) && ENDING.contains(each.request().operation())) {
                ending.add(each.request().resource());
            }
        }
    }

    /** Returns the state with its routes brought up to date. */
    static ClusterState withRoutes(ClusterState state) {
        Map<String, List<Instance>> serving = new HashMap<>();
        for (Member member : state.membership().members()) {
            ServingInstances node = new ServingInstances(state, member, serving);
            for (Element resource : state.configuration().childOrEmpty("resources").children()) {
                node.add(resource, false);
            }
        }
        RouteTable routes = state.routes().updated(serving, state.membership().generation());
        return routes.lastEpoch() == state.routes().lastEpoch() ? state : state.with(routes);
    }

    /** Adds the node's instances of a resource and of its children, and returns its role. */
    private Role add(Element resource, boolean inPromotable) {
        if ("stonith".equals(resource.attribute("class"))) {
            return Role.STOPPED;
        }
        boolean promotable = inPromotable || isPromotable(resource);
        Role role =
                resource.is("primitive") ? role(resource.id()) : addChildren(resource, promotable);
        if (role == Role.STARTED || role == Role.UNPROMOTED) {
            role = promotable ? Role.UNPROMOTED : Role.STARTED;
        }
        if (role != Role.STOPPED && "aplomb".equals(resource.attribute("class"))) {
            String key = ResourceState.key(resource.attribute("type", ""), resource.id());
            ResourceState own = state.resourceStates().get(key);
            role = own == null || own.primary().isEmpty() ? role : own.role(member.name());
        }
        List<Instance> instances = result.computeIfAbsent(resource.id(), _ -> new ArrayList<>());
        if (role != Role.STOPPED) {
            instances.add(new Instance(member.name(), member.addresses().getFirst(), role));
        }
        return role;
    }

    /** A group or clone serves where all its children do. */
    private Role addChildren(Element parent, boolean promotable) {
        List<Role> roles = new ArrayList<>();
        for (Element child : parent.children()) {
            if (child.is("primitive") || child.is("group")) {
                roles.add(add(child, promotable));
            }
        }
        return roles.contains(Role.STOPPED) ? Role.STOPPED : highest(roles);
    }

    private static Role highest(List<Role> roles) {
        if (roles.contains(Role.PROMOTED)) {
            return Role.PROMOTED;
        }
        return roles.stream().allMatch(Role.STOPPED::equals) ? Role.STOPPED : Role.STARTED;
    }

    private static boolean isPromotable(Element resource) {
        return resource.is("master")
                || resource.children("meta_attributes").stream()
                        .flatMap(set -> set.children("nvpair").stream())
                        .filter(pair -> "promotable".equals(pair.attribute("name")))
                        .map(pair -> pair.attribute("value", "").toLowerCase(Locale.ROOT))
                        .anyMatch(TRUE::contains);
    }

    private Role role(String primitive) {
        NodeSession session = state.session(member.name());
        if (session == null || !session.up()) {
            boolean leftRunning =
                    session != null
                            && session.terms().unguarded().stream()
                                    .anyMatch(each -> primitive(each).equals(primitive));
            return leftRunning ? previous(primitive) : Role.STOPPED;
        }
        List<Element> instances = histories.get(primitive);
        if (instances == null) {
            return ending.contains(primitive) ? Role.STOPPED : previous(primitive);
        }
        return highest(instances.stream().map(this::instanceRole).toList());
    }

    private Role instanceRole(Element history) {
        Role previous = previous(primitive(history.id()));
        return ending.contains(history.id())
                ? Role.STOPPED
                : history.children().stream()
                        .max(ORDER)
                        .map(last -> roleAfter(last, previous))
                        .orElse(previous);
    }

    private static Role roleAfter(Element operation, Role previous) {
        String rc =
                "0".equals(operation.attribute("op-status"))
                        ? operation.attribute("rc-code", "")
                        : "";
        return switch (operation.attribute("operation", "")) {
            case "monitor" ->
                    switch (rc) {
                        case "0", "190" -> Role.STARTED;
                        case "8", "191" -> Role.PROMOTED;
                        case "7" -> Role.STOPPED;
                        default -> previous;
                    };
            // A reload is recorded as a start, and does not demote.
            case "start" ->
                    rc.equals("0") ? highest(List.of(Role.STARTED, previous)) : Role.STOPPED;
            case "demote", "migrate_from" -> rc.equals("0") ? Role.STARTED : Role.STOPPED;
            case "promote" -> rc.equals("0") ? Role.PROMOTED : Role.STOPPED;
            case "stop", "migrate_to" -> Role.STOPPED;
            default -> previous;
        };
    }

    private Role previous(String primitive) {
        return state.routes().instances(primitive).stream()
                .filter(instance -> instance.node().equals(member.name()))
                .map(Instance::role)
                .findFirst()
                .orElse(Role.STOPPED);
    }

    /** Returns the primitive of a history id, which has a number for a unique clone instance. */
    private static String primitive(String instance) {
        int colon = instance.indexOf(':');
        return colon < 0 ? instance : instance.substring(0, colon);
    }
}
