package io.aplomb.cluster.join;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A bounded set of connections. When it is full, it evicts the oldest connection of the source that
 * has the most, so that a source which holds many cannot keep another out. Thread-safe.
 */
final class ConnectionLimit<C> {
    private final int capacity;

    /** The source of each connection, oldest first. */
    private final Map<C, String> sources = new LinkedHashMap<>();

    ConnectionLimit(int capacity) {
        this.capacity = capacity;
    }

    /** Adds a connection, and returns the one that the caller must close in exchange. */
    synchronized Optional<C> admit(C connection, String source) {
        sources.put(connection, source);
        if (sources.size() <= capacity) {
            return Optional.empty();
        }
        Map<String, Integer> counts = new HashMap<>();
        sources.values().forEach(each -> counts.merge(each, 1, Integer::sum));
        Integer most = counts.values().stream().max(Integer::compare).orElseThrow();
        Optional<C> evicted =
                sources.entrySet().stream()
                        .filter(each -> most.equals(counts.get(each.getValue())))
                        .map(Map.Entry::getKey)
                        .findFirst();
        evicted.ifPresent(sources::remove);
        return evicted;
    }

    /** Removes a connection, if it is in the set. */
    synchronized void remove(C connection) {
        sources.remove(connection);
    }
}
