package io.aplomb.cluster.agent;

/**
 * A point in time according to both the monotonic clock and the wall clock.
 *
 * @param ms monotonic time in milliseconds; only differences are meaningful
 * @param epochS seconds since the epoch, for display and operation histories
 */
record ClockReading(long ms, long epochS) {}
