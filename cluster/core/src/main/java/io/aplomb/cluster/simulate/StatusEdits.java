package io.aplomb.cluster.simulate;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.NodeStates;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Individual edits to a CIB, each matching what Pacemaker's daemons would write. */
final class StatusEdits {
    private static final String ORIGIN = "aplomb simulate";

    private StatusEdits() {}

    static Element nodeUp(Element cib, String node) {
        Element known = Injection.nodeNames(cib).contains(node) ? cib : withNode(cib, node);
        return changeNode(
                known,
                node,
                state ->
                        state.with("in_ccm", "true")
                                .with("crmd", "online")
                                .with("join", "member")
                                .with("expected", "member")
                                .with("crm-debug-origin", ORIGIN));
    }

    private static Element withNode(Element cib, String node) {
        return cib.withSection(
                "nodes",
                nodes -> nodes.withChild(Element.of("node").with("id", node).with("uname", node)));
    }

    /** Marks a node as cleanly shut down and clears its status. */
    static Element nodeDown(Element cib, String node) {
        return changeNode(
                cib, node, state -> NodeStates.down(state).with("crm-debug-origin", ORIGIN));
    }

    /** Marks a node as failed; its resources may still be running. */
    static Element nodeFailed(Element cib, String node) {
        return changeNode(
                cib,
                node,
                state ->
                        state.with("in_ccm", "false")
                                .with("crmd", "online")
                                .with("join", "member")
                                .with("expected", "member")
                                .with("crm-debug-origin", ORIGIN));
    }

    /** Returns a node's id in the status section. */
    static String nodeId(Element cib, String node) {
        for (Element state : cib.childOrEmpty("status").children("node_state")) {
            if (node.equals(state.attribute("uname"))) {
                return state.id();
            }
        }
        for (Element each :
                cib.childOrEmpty("configuration").childOrEmpty("nodes").children("node")) {
            if (node.equals(each.attribute("uname"))) {
                return each.id();
            }
        }
        return node;
    }

    private static Element changeNode(Element cib, String node, UnaryOperator<Element> change) {
        return NodeStates.changed(cib, nodeId(cib, node), node, change);
    }

    /** Sets a transient attribute. {@code value++} increments it, as in Pacemaker's CIB. */
    static Element transientAttribute(Element cib, String node, String name, String value) {
        return changeNode(
                cib,
                node,
                state ->
                        state.withChanged(
                                Element.of("transient_attributes").with("id", state.id()),
                                transients ->
                                        transients.withChanged(
                                                Element.of("instance_attributes")
                                                        .with("id", state.id()),
                                                set -> withAttribute(set, name, value))));
    }

    private static Element withAttribute(Element set, String name, String value) {
        String id = set.id() + '-' + name.replaceAll("[^A-Za-z0-9_.-]", ".");
        return set.withChanged(
                child -> name.equals(child.attribute("name")),
                Element.of("nvpair").with("id", id).with("name", name).with("value", "0"),
                pair ->
                        pair.with(
                                "value",
                                value.equals("value++")
                                        ? incremented(pair.attribute("value", "0"))
                                        : value));
    }

    private static String incremented(String count) {
        try {
            return Integer.toString(Integer.parseInt(count) + 1);
        } catch (NumberFormatException _) {
            // INFINITY is not incremented.
            return count;
        }
    }

    /** Sets a cluster property. */
    static Element property(Element cib, String name, String value) {
        return cib.withSection(
                "crm_config",
                properties ->
                        properties.withChanged(
                                Element.of("cluster_property_set")
                                        .with("id", "cib-bootstrap-options"),
                                set -> withProperty(set, name, value)));
    }

    private static Element withProperty(Element set, String name, String value) {
        return set.withChanged(
                child -> name.equals(child.attribute("name")),
                Element.of("nvpair").with("id", set.id() + '-' + name).with("name", name),
                pair -> pair.with("value", value));
    }

    /**
     * Records an operation result in a node's history.
     *
     * @param agent supplies the agent's class, provider and type
     */
    static Element history(Element cib, InjectedResult result, Element agent, long nowS) {
        Element fresh = Element.of("lrm_resource").with("id", result.resource());
        for (String part : new String[] {"class", "provider", "type"}) {
            String value = agent.attribute(part);
            fresh = value == null ? fresh : fresh.with(part, value);
        }
        Element entry = fresh;
        return changeNode(
                cib,
                result.node(),
                state ->
                        NodeStates.withHistories(
                                state,
                                list ->
                                        list.withChanged(
                                                child -> child.id().equals(entry.id()),
                                                entry,
                                                known -> withOperation(known, result, nowS))));
    }

    private static Element withOperation(Element entry, InjectedResult result, long nowS) {
        int call = 1;
        for (Element known : entry.children("lrm_rsc_op")) {
            call = Math.max(call, number(known.attribute("call-id", "0")) + 1);
        }
        String name = entry.id();
        if (result.rc() == 0) {
            String id = result.intervalMs() > 0 ? result.key() : name + "_last_0";
            return withEntry(entry, operation(id, result, call, nowS));
        }
        Element failed = withEntry(entry, operation(name + "_last_failure_0", result, call, nowS));
        // A failed one-time operation is recorded twice: as the last operation and as the last
        // failure.
        return result.intervalMs() > 0
                ? failed
                : withEntry(failed, operation(name + "_last_0", result, call, nowS));
    }

    /** Adds or updates an entry, keeping the old attributes that the new one lacks. */
    private static Element withEntry(Element entry, Element operation) {
        return entry.withChanged(
                child -> child.id().equals(operation.id()),
                operation,
                known -> known.withAttributesOf(operation));
    }

    private static Element operation(String id, InjectedResult result, int call, long nowS) {
        String transition = call + ":-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", id);
        attributes.put("operation_key", result.key());
        attributes.put("operation", result.task());
        attributes.put("crm-debug-origin", ORIGIN);
        attributes.put("crm_feature_set", NodeStates.FEATURE_SET);
        attributes.put("transition-key", transition);
        attributes.put("transition-magic", "0:" + result.rc() + ';' + transition);
        attributes.put("exit-reason", "Simulated action result");
        attributes.put("call-id", Integer.toString(call));
        attributes.put("rc-code", Integer.toString(result.rc()));
        attributes.put("op-status", "0");
        attributes.put("interval", Long.toString(result.intervalMs()));
        attributes.put("last-rc-change", Long.toString(nowS));
        attributes.put("exec-time", "0");
        attributes.put("queue-time", "0");
        return Element.of("lrm_rsc_op", attributes);
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            return 0;
        }
    }
}
