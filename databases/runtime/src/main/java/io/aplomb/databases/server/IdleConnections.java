package io.aplomb.databases.server;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The choice of the connections that a primary at its limit closes, so that a replica can connect.
 */
public final class IdleConnections {
    /** A connection that was used more recently is probably in the middle of a request. */
    private static final long MIN_IDLE_S = 5;

    /** One round closes at most one connection in this many. */
    private static final int SHARE_DIVISOR = 10;

    /** A replica's daemon, its receiver and the two sessions of a clone. */
    private static final int MIN_COUNT = 4;

    private IdleConnections() {}

    /**
     * Returns the connections that have been idle for longest.
     *
     * @param idleS the seconds since the last command of each connection without a transaction
     * @param limit the server's limit on connections
     */
    public static <T> List<T> toClose(Map<T, Long> idleS, long limit) {
        return idleS.entrySet().stream()
                .filter(connection -> connection.getValue() >= MIN_IDLE_S)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(Math.max(MIN_COUNT, limit / SHARE_DIVISOR))
                .map(Map.Entry::getKey)
                .toList();
    }
}
