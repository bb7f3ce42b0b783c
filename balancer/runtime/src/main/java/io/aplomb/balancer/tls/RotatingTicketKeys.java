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
 * Keys that the process makes itself and drops when they are as old as a session may be. That also
 * ends sessions of TLS 1.3, whose lifetime cannot be set in the engine.
 */
final class RotatingTicketKeys implements TicketKeys {

    /** So a ticket is good for at least three quarters of the lifetime. */
    private static final int KEYS_PER_LIFETIME = 4;

    /** By lifetime. They belong to the process, so that tickets outlive a reload. */
    private static final Map<Duration, RotatingTicketKeys> OF_PROCESS = new ConcurrentHashMap<>();

    private final SecureRandom random = new SecureRandom();
    private final Duration lifetime;
    private final NavigableMap<Instant, Bytes> byBirth = new TreeMap<>();

    RotatingTicketKeys(Duration lifetime) {
        this.lifetime = lifetime;
    }

    static TicketKeys ofProcess(Duration lifetime) {
        return OF_PROCESS.computeIfAbsent(lifetime, RotatingTicketKeys::new);
    }

    @Override
    public synchronized List<Bytes> at(Instant now) {
        byBirth.headMap(now.minus(lifetime), true).clear();
        if (byBirth.higherKey(now.minusMillis(lifetime.toMillis() / KEYS_PER_LIFETIME)) == null) {
            byte[] key = new byte[KEY_BYTES];
            random.nextBytes(key);
            byBirth.put(now, Bytes.of(key));
        }
        return List.copyOf(byBirth.descendingMap().values());
    }
}
