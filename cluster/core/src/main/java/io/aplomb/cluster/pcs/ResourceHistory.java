package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines where resources run from their last operation on each node in the status section. This
 * is less exact than the scheduler, but sufficient for commands that name no node.
 */
final class ResourceHistory {

    private static final Set<String> RUNNING = Set.of("0", "8");

    private ResourceHistory() {}

    /**
     * Returns the nodes on which any of the primitives runs, in document order.
     *
     * @param promoted whether to count only the promoted role
     */
    static List<String> activeNodes(Element cib, List<Element> primitives, boolean promoted) {
        Set<String> ids = new HashSet<>();
        primitives.forEach(primitive -> ids.add(primitive.id()));
        List<String> nodes = new ArrayList<>();
        for (Element node : cib.childOrEmpty("status").children("node_state")) {
            if (isActiveOn(node, ids, promoted)) {
                nodes.add(node.attribute("uname", node.id()));
            }
        }
        return nodes;
    }

    private static boolean isActiveOn(Element node, Set<String> ids, boolean promoted) {
        for (Element history :
                node.childOrEmpty("lrm").childOrEmpty("lrm_resources").children("lrm_resource")) {
            String id = history.id().replaceFirst(":.*", "");
            if (ids.contains(id) && isActive(history, promoted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isActive(Element history, boolean promoted) {
        Optional<Element> last =
                history.children("lrm_rsc_op").stream()
                        .filter(operation -> callId(operation) >= 0)
                        .max((one, other) -> Integer.compare(callId(one), callId(other)));
        if (last.isEmpty()) {
            return false;
        }
        String operation = last.get().attribute("operation", "");
        String code = last.get().attribute("rc-code", "");
        if (promoted) {
            return operation.equals("promote") ? code.equals("0") : code.equals("8");
        }
        return switch (operation) {
            case "stop", "migrate_to" -> !code.equals("0");
            default -> RUNNING.contains(code);
        };
    }

    private static int callId(Element operation) {
        String id = operation.attribute("call-id", "-1");
        return id.matches("\\d{1,9}") ? Integer.parseInt(id) : -1;
    }
}
