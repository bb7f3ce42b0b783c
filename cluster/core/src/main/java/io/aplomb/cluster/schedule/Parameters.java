package io.aplomb.cluster.schedule;

import io.aplomb.cluster.rules.NameValues;
import io.aplomb.cluster.rules.RuleInput;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates the parameters (instance attributes) of resources. */
final class Parameters {
    private Parameters() {}

    /** Returns a resource's parameters on a node. Its own values override those of its parents. */
    static Map<String, String> of(Cluster cluster, Resource resource, @Nullable Node node) {
        RuleInput input = node == null ? cluster.rules() : cluster.rules().onNode(node.attributes);
        Map<String, String> parameters = new LinkedHashMap<>();
        for (Resource each = resource; each != null; each = each.parent) {
            NameValues.unpack(each.xml.children("instance_attributes"), input, "")
                    .forEach(parameters::putIfAbsent);
        }
        return parameters;
    }
}
