package io.aplomb.cluster.controller;

/**
 * One entry of the fencing history.
 *
 * @param action off, reboot or on
 * @param device the fence device, or {@code lease} for lease expiry, {@code watchdog} for lease
 *     expiry plus the watchdog timeout, {@code human} for an operator's confirmation
 * @param by the node that performed the fencing
 * @param atMs when it ended, in milliseconds since the epoch
 * @param detail the reason for the failure; empty on success
 */
public record FencingRecord(
        String target,
        String action,
        String device,
        String by,
        boolean succeeded,
        long atMs,
        String detail) {
    /** The device name for fencing by lease expiry. */
    public static final String LEASE = "lease";

    /** The device name for a node that its own watchdog must have reset by now. */
    public static final String WATCHDOG = "watchdog";

    /** The device name for an operator's confirmation that the node is down. */
    public static final String HUMAN = "human";
}
