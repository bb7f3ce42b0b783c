package io.aplomb.cluster.schedule;

import io.aplomb.cluster.model.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The request to stop all resources before the whole cluster stops. Pure.
 *
 * <p>The request is a transient node attribute. While any online node has it, the scheduler acts as
 * with {@code stop-all-resources=true}. Unlike that property, it disappears when the nodes restart.
 */
public final class ClusterStop {
    /** The name of the transient attribute. */
    public static final String ATTRIBUTE = "#cluster-stop";

    private ClusterStop() {}

    /** Returns the online nodes that have the attribute. */
    public static List<String> requestedBy(Element cib) {
        return cib.childOrEmpty("status").children("node_state").stream()
                .filter(node -> "online".equals(node.attribute("crmd")) && hasAttribute(node))
                .map(node -> node.attribute("uname", ""))
                .toList();
    }

    /** Returns the cluster properties that are in effect. */
    static Map<String, String> applyTo(Map<String, String> properties, Element cib) {
        if (requestedBy(cib).isEmpty()) {
            return properties;
        }
        Map<String, String> changed = new LinkedHashMap<>(properties);
        changed.put("stop-all-resources", "true");
        return changed;
    }

    private static boolean hasAttribute(Element node) {
        return node.childOrEmpty("transient_attributes").children().stream()
                .flatMap(set -> set.children().stream())
                .anyMatch(pair -> ATTRIBUTE.equals(pair.attribute("name")));
    }
}
