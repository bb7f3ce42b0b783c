package io.aplomb.cluster.alert;

import java.util.Set;

/**
 * An event with its sequence number in the alert log. Immutable.
 *
 * @param number the unique sequence number, from 1, by which a receiver can detect duplicates
 * @param atMs the time of the event, in milliseconds since the epoch
 * @param incident the number of the record that caused this one; its own number for a root cause, 0
 *     for a standalone event
 */
public record AlertRecord(long number, long atMs, AlertEvent event, long incident) {
    /** The notices that the maintenance of a node causes on any node. */
    private static final Set<String> PLANNED =
            Set.of("switchover", "serving", "alone", "protected");

    /** The notices that it causes on that node. */
    private static final Set<String> PLANNED_ON_NODE =
            Set.of("brick-down", "brick-up", "copy-outdated", "copy-current");

    /** Returns whether this record started an incident. */
    public boolean isCause() {
        return incident == number;
    }

    /** Returns whether this record is sent at once, in a message with the status of an alarm. */
    boolean isAlarm() {
        return isCause() || (event instanceof AlertEvent.ResourceNotice it && it.isAlarm());
    }

    /** Returns whether this record ends an alarm that has no incident. It is also sent at once. */
    boolean isRecovery() {
        return event instanceof AlertEvent.ResourceNotice notice && notice.isRecovery();
    }

    /**
     * Returns whether the planned maintenance of a node explains this record. It explains no
     * failure.
     */
    boolean isPlanned(String node) {
        return incident == 0
                && switch (event) {
                    case AlertEvent.OperationFinished operation -> operation.succeeded();
                    case AlertEvent.NodeChanged changed -> changed.node().equals(node);
                    case AlertEvent.ResourceNotice notice ->
                            PLANNED.contains(notice.kind())
                                    || (notice.node().equals(node)
                                            && PLANNED_ON_NODE.contains(notice.kind()));
                    default -> false;
                };
    }
}
