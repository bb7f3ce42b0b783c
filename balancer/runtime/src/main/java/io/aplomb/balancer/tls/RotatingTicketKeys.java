package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ticket keys that the process generates and discards after the session lifetime. This also expires
 * TLS 1.3 sessions, whose lifetime the engine cannot configure.
 */
final class RotatingTicketKeys implements TicketKeys {

    /** Keeps a ticket valid for at least three quarters of the lifetime. */
    private static final int KEYS_PER_LIFETIME = 4;

    /** Instances by lifetime. They are process-wide so that tickets survive a reload. */
    private static final Map<Duration, RotatingTicketKeys> OF_PROCESS = new ConcurrentHashMap<>();

    private final SecureRandom random = new SecureRandom();
    private final Duration lifetime;
    private final NavigableMap<Instant, Bytes> byCreationTime = new TreeMap<>();

    RotatingTicketKeys(Duration lifetime) {
        this.lifetime = lifetime;
    }

    static TicketKeys ofProcess(Duration lifetime) {
        return OF_PROCESS.computeIfAbsent(lifetime, RotatingTicketKeys::new);
    }

    @Override
    public synchronized List<Bytes> at(Instant now) {
        byCreationTime.headMap(now.minus(lifetime), true).clear();
        if (byCreationTime.higherKey(now.minusMillis(lifetime.toMillis() / KEYS_PER_LIFETIME))
                == null) {
            byte[] key = new byte[KEY_BYTES];
            random.nextBytes(key);
            byCreationTime.put(now, Bytes.of(key));
        }
        return List.copyOf(byCreationTime.descendingMap().values());
    }
}
