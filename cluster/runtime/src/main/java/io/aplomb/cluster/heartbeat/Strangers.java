package io.aplomb.cluster.heartbeat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;

/** Accepted connections whose peer has not authenticated yet, limited in number and in time. When the limit is reached, the oldest is evicted, because a legitimate peer needs only milliseconds. */
final class Strangers {

    private final int most;
    private final Deque<Connection> waiting = new ArrayDeque<>();

    Strangers(int most) {
        this.most = most;
    }

    /** Adds a connection and returns the one that it evicts, if any. */
    Optional<Connection> admit(Connection connection) {
        Optional<Connection> evicted =
                waiting.size() < most ? Optional.empty() : Optional.of(waiting.remove());
        waiting.add(connection);
        return evicted;
    }

    /** Removes a connection that has authenticated or closed. */
    void leaves(Connection connection) {
        boolean _ = waiting.remove(connection);
    }

    /** Removes and returns the oldest connection if its deadline has passed. */
    Optional<Connection> overdue(long nowNs) {
        Iterator<Connection> oldestFirst = waiting.iterator();
        if (oldestFirst.hasNext()) {
            Connection oldest = oldestFirst.next();
            if (nowNs - oldest.deadlineNs() >= 0) {
                oldestFirst.remove();
                return Optional.of(oldest);
            }
        }
        return Optional.empty();
    }

    /** Returns the deadline of the oldest connection, or {@link Long#MAX_VALUE} if there is none. */
    long deadlineNs() {
        Connection oldest = waiting.peek();
        return oldest == null ? Long.MAX_VALUE : oldest.deadlineNs();
    }

    /** Closes the connections that have authenticated as the given peer but have not completed the hello exchange. */
    void closeOf(LivePeer peer) {
        waiting.removeIf(
                connection -> {
                    boolean goes = connection.peer() == peer;
                    if (goes) {
                        connection.close();
                    }
                    return goes;
                });
    }

    /** Closes all connections. */
    void closeAll() {
        waiting.forEach(Connection::close);
        waiting.clear();
    }
}
