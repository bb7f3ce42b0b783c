package io.aplomb.cluster.controller;

import static io.aplomb.cluster.controller.Cibs.element;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.NodeStates;
import java.util.Set;

/** Adds the pending operations to the CIB, as Pacemaker does unless {@code record-pending} is false. The entries are for display only; decisions use the pending requests in the cluster state. <p>Source: Pacemaker Explained, "Resource operations", record-pending; entries written by Pacemaker 2.1.5. */
public final class UnderWay {
    /** Pacemaker's value for an exit code that is not yet known. */
    private static final String NO_RESULT = "193";

    /** Operations that do not affect a resource's state. */
    private static final Set<String> UNRECORDED = Set.of("notify", "cancel", "delete", "meta-data");

    private UnderWay() {}

    /** Returns the state's CIB with its pending operations added. */
    public static Element shown(ClusterState state) {
        Element cib = state.cib();
        for (PendingOrder pending : state.pending()) {
            OperationOrder order = pending.order();
            boolean recorded =
                    !UNRECORDED.contains(order.operation())
                            && !"false".equals(order.parameters().get("CRM_meta_record_pending"));
            if (recorded) {
                cib = with(cib, pending);
            }
        }
        return cib;
    }

    private static Element with(Element cib, PendingOrder pending) {
        Element status = cib.childOrEmpty("status");
        return cib.withChanged(
                child -> child.is("status"),
                status,
                _ ->
                        status.withChildren(
                                status.children().stream()
                                        .map(
                                                node ->
                                                        pending.node()
                                                                        .equals(
                                                                                node.attribute(
                                                                                        "uname"))
                                                                ? entered(node, pending)
                                                                : node)
                                        .toList()));
    }

    private static Element entered(Element node, PendingOrder pending) {
        OperationOrder order = pending.order();
        return NodeStates.withHistories(
                node,
                list ->
                        list.withChanged(
                                entry -> entry.id().equals(order.resource()),
                                Histories.fresh(order),
                                entry -> entry.withChild(entry(pending))));
    }

    private static Element entry(PendingOrder pending) {
        OperationOrder order = pending.order();
        String transition = Histories.transition(order);
        return element(
                "lrm_rsc_op",
                "id",
                order.key() + "_pending",
                "operation_key",
                order.key(),
                "operation",
                order.operation(),
                "crm_feature_set",
                NodeStates.FEATURE_SET,
                "transition-key",
                transition,
                "transition-magic",
                "-1:" + NO_RESULT + ';' + transition,
                "on_node",
                pending.node(),
                "call-id",
                "-1",
                "rc-code",
                NO_RESULT,
                "op-status",
                "-1",
                "interval",
                Long.toString(order.intervalMs()),
                "last-rc-change",
                Long.toString(pending.atMs() / 1000));
    }
}
