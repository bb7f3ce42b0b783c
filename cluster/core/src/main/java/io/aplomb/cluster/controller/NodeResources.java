package io.aplomb.cluster.controller;

import io.aplomb.cluster.model.Element;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/**
 * What the replicated state shows about the resources on one node, apart from fence devices.
 * Immutable.
 *
 * @param active the resources that are active, have failed, or have an operation pending that may
 *     activate them
 * @param stopped the resources whose latest operation shows that they are stopped
 */
record NodeResources(Set<String> active, Set<String> stopped) {
    private static final String SUCCESS = "0";
    private static final String NOT_INSTALLED = "5";
    private static final String NOT_RUNNING = "7";
    private static final String DEVICE = "stonith";

    static NodeResources of(ClusterState state, String node) {
        Set<String> active = new HashSet<>();
        Set<String> stopped = new HashSet<>();
        for (Element history :
                state.status(node).childOrEmpty("lrm").childOrEmpty("lrm_resources").children()) {
            if (!DEVICE.equals(history.attribute("class"))) {
                history.children().stream()
                        .max(Comparator.comparingLong(NodeResources::order))
                        .ifPresent(last -> (isStop(last) ? stopped : active).add(history.id()));
            }
        }
        for (PendingRequest pending : state.pending()) {
            OperationRequest request = pending.request();
            boolean activates = Set.of("start", "migrate_from").contains(request.operation());
            if (pending.node().equals(node)
                    && activates
                    && !DEVICE.equals(request.agent().standard())) {
                active.add(request.resource());
            }
        }
        stopped.removeAll(active);
        return new NodeResources(active, stopped);
    }

    /** Orders operations by call id. One that never returned a result counts as the latest. */
    static long order(Element operation) {
        long id = Cibs.number(operation.attribute("call-id"));
        return id < 0 ? Long.MAX_VALUE : id;
    }

    private static boolean isStop(Element operation) {
        String rc = operation.attribute("rc-code", "");
        return switch (operation.attribute("operation", "")) {
            case "stop" -> rc.equals(SUCCESS);
            // From a recurring monitor, "not running" may describe a part of the resource only.
            case "monitor" ->
                    "0".equals(operation.attribute("interval"))
                            ? rc.equals(NOT_RUNNING) || rc.equals(NOT_INSTALLED)
                            : rc.equals(NOT_RUNNING) && !operation.id().endsWith("_last_failure_0");
            default -> false;
        };
    }

    /** Returns whether the node has reported the state of a resource. */
    boolean isProbed(String resource) {
        return active.contains(resource) || stopped.contains(resource);
    }
}
