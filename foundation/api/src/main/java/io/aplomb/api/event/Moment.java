package io.aplomb.api.event;

/**
 * When something happened, by the two clocks of the machine.
 *
 * @param wallMs milliseconds since 1970; may jump, and differs between machines
 * @param monotonicNs nanoseconds of a clock that all processes of one kernel share
 * @param boot names that kernel and its start: what orders events exactly, and only among
 *     themselves
 */
public record Moment(long wallMs, long monotonicNs, String boot) {}
