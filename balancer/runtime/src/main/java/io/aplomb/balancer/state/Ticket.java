package io.aplomb.balancer.state;

import org.jspecify.annotations.Nullable;

/**
 * A request's entry in a queue.
 *
 * @param server the server that owns the queue, or null for the backend queue
 * @param grantedBefore the queue's grant count when the request arrived
 * @param dueMs arrival time plus priority offset
 * @param bound whether it stays queued when the server goes down
 */
public record Ticket(
        Waiter waiter,
        @Nullable ServerRuntime server,
        long grantedBefore,
        int priorityClass,
        long dueMs,
        long sequence,
        boolean bound) {

    /** Compares tickets by sequence number only. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Ticket ticket && ticket.sequence == sequence;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(sequence);
    }
}
