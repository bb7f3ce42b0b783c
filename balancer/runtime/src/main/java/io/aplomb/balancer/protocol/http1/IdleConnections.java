package io.aplomb.balancer.protocol.http1;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * FIFO queues of idle connections, by sharing key. Only one loop modifies them; other threads may
 * call {@link #has} and {@link #size} for an approximate result.
 */
final class IdleConnections {

    private final Deque<ServerConnection> keyless = new ArrayDeque<>();

    /** Contains no empty queue. */
    private final Map<String, Deque<ServerConnection>> byKey = new ConcurrentHashMap<>();

    private int size;

    int size() {
        return size;
    }

    boolean has(@Nullable String key) {
        return key == null ? !keyless.isEmpty() : byKey.containsKey(key);
    }

    void add(ServerConnection connection) {
        String key = connection.sharingKey();
        (key == null ? keyless : byKey.computeIfAbsent(key, _ -> new ArrayDeque<>(1)))
                .addLast(connection);
        size++;
    }

    @Nullable ServerConnection oldest(@Nullable String key) {
        Deque<ServerConnection> queue = queueOf(key);
        return queue == null ? null : queue.peekFirst();
    }

    void remove(ServerConnection connection) {
        String key = connection.sharingKey();
        Deque<ServerConnection> queue = queueOf(key);
        if (queue != null && queue.remove(connection)) {
            size--;
            if (key != null && queue.isEmpty()) {
                byKey.remove(key);
            }
        }
    }

    /** Returns up to {@code count} connections with any key. */
    List<ServerConnection> some(int count) {
        return Stream.concat(keyless.stream(), byKey.values().stream().flatMap(Deque::stream))
                .limit(count)
                .toList();
    }

    private @Nullable Deque<ServerConnection> queueOf(@Nullable String key) {
        return key == null ? keyless : byKey.get(key);
    }
}
