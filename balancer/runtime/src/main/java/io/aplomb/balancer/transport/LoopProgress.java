package io.aplomb.balancer.transport;

/**
 * The progress of an event loop that has not run a task in time.
 *
 * @param threadId the kernel's ID of the loop's thread, or 0 if it is unknown
 * @param steps a number that changes whenever the loop begins a round, or handles an event or a
 *     deadline
 */
public record LoopProgress(int threadId, int steps) {}
