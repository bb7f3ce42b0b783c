package io.aplomb.console.access;

import io.aplomb.base.Clock;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Per-minute counter of refused requests, mainly invalid tokens per client address. Tokens cannot
 * be guessed; the limit keeps programs that retry with an old token from flooding the audit log. A
 * valid token from the same address is still accepted, because all clients behind a tunnel share
 * one address. Thread-safe.
 */
public final class FailureRateLimiter {

    private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);

    /** Beyond this limit, the least recently used counter is evicted. */
    private static final int MAX_COUNTS = 4_096;

    /** IPv6 clients are counted per /64, since one subscriber controls at least that much. */
    private static final int NETWORK_BYTES = 8;

    private final Clock clock;
    private final int limit;
    private final Map<String, Count> counts = new LinkedHashMap<>(16, 0.75f, true);

    private record Count(long startNs, int failures) {}

    /**
     * @param limit the number of failures allowed per minute
     */
    public FailureRateLimiter(Clock clock, int limit) {
        this.clock = clock;
        this.limit = limit;
    }

    /** Records a failure from an address. Returns false if the limit per minute is exceeded. */
    public boolean recordFailure(InetAddress from) {
        return recordFailure(key(from));
    }

    /**
     * Records a failure under a key, such as a user name. Returns false if the limit per minute is
     * exceeded.
     */
    public synchronized boolean recordFailure(String key) {
        Count count = counts.get(key);
        long nowNs = clock.monotonicNs();
        if (count == null || nowNs - count.startNs() > WINDOW_NS) {
            count = new Count(nowNs, 0);
        }
        counts.put(key, new Count(count.startNs(), count.failures() + 1));
        if (counts.size() > MAX_COUNTS) {
            counts.remove(counts.keySet().iterator().next());
        }
        return count.failures() < limit;
    }

    private static String key(InetAddress address) {
        byte[] bytes = address.getAddress();
        return HexFormat.of()
                .formatHex(
                        address instanceof Inet6Address
                                ? Arrays.copyOf(bytes, NETWORK_BYTES)
                                : bytes);
    }
}
