package io.aplomb.cluster.node;

import io.aplomb.cluster.model.Element;
import java.util.Comparator;
import java.util.List;

/** The role of a resource on a node, derived from its operation history. */
enum RecordedRole {
    STOPPED,
    STARTED,
    PROMOTED;

    private static final int PROMOTED_RC = 8;

    boolean isActive() {
        return this != STOPPED;
    }

    /**
     * Returns the role after the latest operation.
     *
     * @param history an {@code lrm_resource} element
     */
    static RecordedRole of(Element history) {
        List<Element> operations =
                history.children("lrm_rsc_op").stream()
                        .sorted(Comparator.comparingLong(RecordedRole::callId))
                        .toList();
        RecordedRole role = STOPPED;
        for (Element one : operations) {
            role = after(role, one);
        }
        return role;
    }

    private static long callId(Element operation) {
        try {
            return Long.parseLong(operation.attribute("call-id", "0"));
        } catch (NumberFormatException invalid) {
            return 0;
        }
    }

    private static RecordedRole after(RecordedRole before, Element operation) {
        String rc = operation.attribute("rc-code", "");
        boolean succeeded = rc.equals("0");
        return switch (operation.attribute("operation", "")) {
            case "start", "migrate_from", "demote" -> succeeded ? STARTED : before;
            case "promote" -> succeeded ? PROMOTED : before;
            case "stop", "migrate_to" -> succeeded ? STOPPED : before;
            case "monitor" ->
                    succeeded
                            ? STARTED
                            : rc.equals(Integer.toString(PROMOTED_RC)) ? PROMOTED : before;
            default -> before;
        };
    }
}
