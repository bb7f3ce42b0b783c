package io.aplomb.cluster.alert;

/**
 * An event with its sequence number in the alert log. Immutable.
 *
 * @param number the unique sequence number, from 1, by which a receiver can detect duplicates
 * @param atMs the time of the event, in milliseconds since the epoch
 * @param incident the number of the record that caused this one; its own number for a root cause, 0
 *     for a standalone event
 */
public record AlertRecord(long number, long atMs, AlertEvent event, long incident) {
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
}
