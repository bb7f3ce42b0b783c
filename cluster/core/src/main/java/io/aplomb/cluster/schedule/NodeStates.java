package io.aplomb.cluster.schedule;

import io.aplomb.cluster.model.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Functions that update the node entries in the status section of a CIB. Pure. */
public final class NodeStates {
    /** The feature set written to status entries: that of Debian's Pacemaker 2.1.5. */
    public static final String FEATURE_SET = "3.16.1";

    private NodeStates() {}

    /** Returns the CIB with a node's state changed, adding the entry if it is missing. */
    public static Element changed(
            Element cib, String id, String name, UnaryOperator<Element> change) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", id);
        attributes.put("uname", name);
        return cib.withChanged(
                "status",
                status ->
                        status.withChanged(
                                child ->
                                        child.is("node_state")
                                                && (child.id().equals(id)
                                                        || name.equals(child.attribute("uname"))),
                                Element.of("node_state", attributes),
                                change));
    }

    /**
     * Returns the state of a node that shut down cleanly or was fenced, without history or
     * transient attributes.
     */
    public static Element down(Element state) {
        return state.with("in_ccm", "false")
                .with("crmd", "offline")
                .with("join", "down")
                .with("expected", "down")
                .withoutChildren(child -> child.is("lrm") || child.is("transient_attributes"));
    }

    /** Returns the node state with its list of resource histories changed. */
    public static Element withHistories(Element state, UnaryOperator<Element> change) {
        return state.withChanged(
                Element.of("lrm").with("id", state.id()),
                lrm -> lrm.withChanged("lrm_resources", change));
    }
}
