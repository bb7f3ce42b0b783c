package io.aplomb.api.event;

/**
 * The time of an event by both of a machine's clocks.
 *
 * @param wallMs epoch milliseconds; may jump, and differs between machines
 * @param monotonicNs the monotonic clock shared by all processes of one kernel
 * @param boot identifies the kernel boot; monotonic times are comparable only within one boot
 */
public record EventTime(long wallMs, long monotonicNs, String boot) {}
