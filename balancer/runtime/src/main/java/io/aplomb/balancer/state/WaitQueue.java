package io.aplomb.balancer.state;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Queue of requests waiting for one server or for any server of a backend. Ordered by priority
 * class, then by arrival time plus priority offset (manual 4.2, "http-request set-priority-class").
 *
 * <p>Not thread-safe: guarded by the backend's lock.
 */
final class WaitQueue {

    private static final Comparator<Ticket> ORDER =
            Comparator.comparingInt(Ticket::priorityClass)
                    .thenComparingLong(Ticket::dueMs)
                    .thenComparingLong(Ticket::sequence);

    private final TreeSet<Ticket> waiting = new TreeSet<>(ORDER);
    private int maximum;
    private long granted;

    void add(Ticket ticket) {
        waiting.add(ticket);
        maximum = Math.max(maximum, waiting.size());
    }

    boolean remove(Ticket ticket) {
        return waiting.remove(ticket);
    }

    @Nullable Ticket first() {
        return waiting.isEmpty() ? null : waiting.first();
    }

    @Nullable Ticket takeFirst() {
        return waiting.pollFirst();
    }

    /** Returns all tickets in queue order. */
    List<Ticket> tickets() {
        return List.copyOf(waiting);
    }

    /** Returns the number of requests that have been granted a server. */
    long granted() {
        return granted;
    }

    /** Counts one grant. */
    void countGrant() {
        granted++;
    }

    /**
     * Returns the queue position for the logs: the number of grants since the ticket arrived, plus
     * one (manual 8.2.3, "srv_queue").
     */
    int position(Ticket ticket) {
        return (int) (granted - ticket.grantedBefore()) + 1;
    }

    /**
     * Returns the queue whose head is more urgent, preferring the first on a tie, or null if both
     * are empty.
     */
    static @Nullable WaitQueue moreUrgent(WaitQueue one, WaitQueue other) {
        Ticket first = one.first();
        Ticket second = other.first();
        if (first == null) {
            return second == null ? null : other;
        }
        return second == null || ORDER.compare(first, second) <= 0 ? one : other;
    }

    int size() {
        return waiting.size();
    }

    int maximum() {
        return maximum;
    }

    void clearMaximum() {
        maximum = waiting.size();
    }
}
