package io.aplomb.cluster.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Builds the notification variables passed to a clone's agents, such as {@code
 * CRM_meta_notify_start_resource}.
 *
 * <p>Source: Pacemaker Administration, "Clone notifications"; the variables that Pacemaker 2.1.5
 * passes.
 */
final class NotifyLists {
    private static final String PREFIX = "CRM_meta_notify_";

    private final Map<String, String> lists = new LinkedHashMap<>();
    private final List<Primitive> instances = new ArrayList<>();

    private NotifyLists() {}

    static Map<String, String> of(Cluster cluster, CloneSet clone) {
        NotifyLists result = new NotifyLists();
        clone.eachPrimitive(result.instances::add);
        for (String task : List.of(Task.STOP, Task.START, Task.DEMOTE, Task.PROMOTE)) {
            result.addByTask(task);
        }
        result.addByRole(
                "active", each -> each.role == Role.STARTED || each.role == Role.UNPROMOTED);
        result.addByRole("inactive", each -> each.role == Role.STOPPED);
        for (String name : List.of("unpromoted", "slave")) {
            result.addByRole(name, each -> each.role == Role.UNPROMOTED);
        }
        for (String name : List.of("promoted", "master")) {
            result.addByRole(name, each -> each.role == Role.PROMOTED);
        }
        Set<String> available = new LinkedHashSet<>();
        for (Node node : cluster.nodes) {
            if (node.online && !node.unclean) {
                available.add(node.name);
            }
        }
        result.lists.put(PREFIX + "available_uname", String.join(" ", available));
        Set<String> all = new LinkedHashSet<>();
        cluster.nodes.forEach(node -> all.add(node.name));
        result.lists.put(PREFIX + "all_uname", String.join(" ", all));
        return result.lists;
    }

    private void addByTask(String task) {
        List<String> resourceIds = new ArrayList<>();
        List<String> nodeNames = new ArrayList<>();
        for (Primitive instance : instances) {
            for (Action action : instance.actions) {
                if (action.is(task) && !action.optional && action.node != null) {
                    resourceIds.add(instance.id);
                    nodeNames.add(action.node.name);
                }
            }
        }
        put(task, resourceIds, nodeNames);
    }

    private void addByRole(String name, Predicate<Primitive> wanted) {
        List<String> resourceIds = new ArrayList<>();
        List<String> nodeNames = new ArrayList<>();
        for (Primitive instance : instances) {
            if (wanted.test(instance)) {
                resourceIds.add(instance.id);
                nodeNames.add(
                        instance.runningOn.isEmpty() ? "" : instance.runningOn.getFirst().name);
            }
        }
        put(name, resourceIds, nodeNames);
    }

    private void put(String name, List<String> resourceIds, List<String> nodeNames) {
        lists.put(PREFIX + name + "_resource", String.join(" ", resourceIds));
        lists.put(PREFIX + name + "_uname", String.join(" ", nodeNames).trim());
    }
}
