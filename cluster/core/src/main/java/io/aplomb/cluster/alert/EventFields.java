package io.aplomb.cluster.alert;

import io.aplomb.api.notify.ExitCodes;
import io.aplomb.cluster.alert.AlertEvent.AttributeChanged;
import io.aplomb.cluster.alert.AlertEvent.Fenced;
import io.aplomb.cluster.alert.AlertEvent.IncidentTransition;
import io.aplomb.cluster.alert.AlertEvent.NodeChanged;
import io.aplomb.cluster.alert.AlertEvent.OperationFinished;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Converts an event to Pacemaker's alert variables, without their {@code CRM_alert_} prefix.
 *
 * <p>Source: Pacemaker Explained, "Alerts"; values as observed with Pacemaker 2.1.5.
 */
public final class EventFields {
    /** The task name that pacemaker-fenced reports for every fencing action. */
    private static final String FENCING_TASK = "st_notify_fence";

    /** Pacemaker's return code for a fencing failure with no specific cause: -ENODATA. */
    private static final int FENCING_FAILED = -61;

    private EventFields() {}

    /** Returns the fields in a fixed order. */
    public static Map<String, String> of(AlertEvent event) {
        Map<String, String> fields = new LinkedHashMap<>();
        switch (event) {
            case NodeChanged node -> {
                fields.put("kind", "node");
                fields.put("node", node.node());
                fields.put("nodeid", Integer.toString(node.nodeId()));
                fields.put("desc", node.online() ? "member" : "lost");
            }
            case Fenced fenced -> {
                fields.put("kind", "fencing");
                fields.put("node", fenced.target());
                fields.put("desc", description(fenced));
                fields.put("task", FENCING_TASK);
                fields.put("rc", Integer.toString(fenced.succeeded() ? 0 : FENCING_FAILED));
            }
            case OperationFinished operated -> {
                fields.put("kind", "resource");
                fields.put("node", operated.node());
                fields.put("rsc", operated.resource());
                fields.put("task", operated.operation());
                fields.put("interval", Long.toString(operated.intervalMs()));
                fields.put("desc", outcome(operated));
                fields.put("status", Integer.toString(operated.status()));
                fields.put("rc", Integer.toString(operated.rc()));
                fields.put("target_rc", Integer.toString(operated.targetRc()));
                fields.put("exec_time", Long.toString(operated.executedMs()));
            }
            case AlertEvent.ResourceNotice notice -> {
                fields.put("kind", "resource");
                fields.put("node", notice.node());
                fields.put("rsc", notice.resource());
                fields.put("task", notice.kind());
                fields.put("interval", "0");
                fields.put("desc", notice.text());
            }
            case AlertEvent.QuorumChanged quorum -> {
                fields.put("kind", "node");
                fields.put("node", quorum.node());
                fields.put("desc", quorum.present() ? "quorum regained" : "quorum lost");
            }
            case AttributeChanged attribute -> {
                fields.put("kind", "attribute");
                fields.put("node", attribute.node());
                fields.put("nodeid", Integer.toString(attribute.nodeId()));
                fields.put("attribute_name", attribute.name());
                fields.put("attribute_value", attribute.value());
            }
            case IncidentTransition transition -> {
                boolean resource = transition.kind() == Incident.Kind.RESOURCE;
                fields.put("kind", resource ? "resource" : "node");
                fields.put(resource ? "rsc" : "node", transition.subject());
                fields.put("desc", transition.outcome().name().toLowerCase(java.util.Locale.ROOT));
            }
        }
        return Collections.unmodifiableMap(fields);
    }

    private static String description(Fenced fenced) {
        String by = fenced.device().equals(Fenced.HUMAN) ? "a human" : fenced.by();
        String result =
                fenced.succeeded()
                        ? "OK"
                        : fenced.detail().isEmpty() ? "Error" : "Error (" + fenced.detail() + ')';
        return "Operation %s of %s by %s for aplomb@%s: %s"
                .formatted(fenced.action(), fenced.target(), by, fenced.by(), result);
    }

    /** Returns Pacemaker's description of an operation's result. */
    static String outcome(OperationFinished operated) {
        return switch (operated.status()) {
            case 0 -> ExitCodes.describe(operated.rc());
            case 1 -> "Cancelled";
            case 2 -> "Timed Out";
            case 3 -> "NOT SUPPORTED";
            case 5 -> "Hard error";
            case 6 -> "Fatal error";
            case 7 -> "Not installed";
            case 8 -> "Internal communication failure";
            case 9 -> "Cannot execute now";
            default -> "Error";
        };
    }
}
