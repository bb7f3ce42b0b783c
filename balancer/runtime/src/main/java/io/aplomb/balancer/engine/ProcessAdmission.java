package io.aplomb.balancer.engine;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.model.ProcessLimits;
import io.aplomb.balancer.observability.stats.ProcessLoad;
import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.state.RateLimit;
import io.aplomb.balancer.transport.Loops;
import io.aplomb.balancer.transport.Pipes;
import io.aplomb.base.Clock;
import io.aplomb.linux.ResourceLimit;

/**
 * Process-wide admission limits for client connections (manual 3.2: {@code maxconn}, {@code
 * maxconnrate}, {@code maxsessrate}, {@code maxsslconn}, {@code maxsslrate}). Survives reloads,
 * which update the limits. Thread-safe.
 *
 * <p>TLS connections to servers count toward {@code maxsslconn} but are never refused, because that
 * would fail requests that were already accepted.
 */
final class ProcessAdmission implements ProcessLoad {

    /** About half of a typical file descriptor limit. */
    private static final int DEFAULT_MAX_CONN = 500_000;

    private final Clock clock;
    private final Loops loops;
    private final Runnable onSlotFreed;
    private final ConnectionSlots all = new ConnectionSlots();
    private final ConnectionSlots tls = new ConnectionSlots();
    private final RateLimit connectionRate = new RateLimit();
    private final RateLimit sessionRate = new RateLimit();
    private final RateLimit tlsRate = new RateLimit();

    /**
     * Creates the admission.
     *
     * @param onSlotFreed called when a connection slot is released while connections are waiting
     */
    ProcessAdmission(GlobalSettings global, Clock clock, Loops loops, Runnable onSlotFreed) {
        this.loops = loops;
        this.clock = clock;
        this.onSlotFreed = onSlotFreed;
        configure(global);
    }

    /** Returns the number of concurrent connections that a configuration allows. */
    static int maxConn(GlobalSettings global) {
        if (global.maxConn() > 0) {
            return global.maxConn();
        }
        return global.process().limits().isBounded()
                ? ProcessLimits.connectionsWithin(descriptors(global))
                : DEFAULT_MAX_CONN;
    }

    private static long descriptors(GlobalSettings global) {
        long hard = ResourceLimit.DESCRIPTORS.hard();
        return Math.min(hard, global.process().limits().wanted(hard, global.maxConn()));
    }

    /** Applies the limits of a configuration. */
    void configure(GlobalSettings global) {
        all.limit(maxConn(global));
        loops.configure(global.tuning().kernel(), maxConn(global));
        loops.sockets().configure(global.tuning().kernel().loops(), () -> descriptors(global));
        tls.limit(global.maxSslConn());
        connectionRate.limit(global.maxConnRate());
        sessionRate.limit(global.maxSessRate());
        tlsRate.limit(global.maxSslRate());
    }

    @Override
    public Pipes pipes() {
        return loops.pipes();
    }

    /** Returns the slots shared by all connections. */
    ConnectionSlots slots() {
        return all;
    }

    /**
     * Tries to acquire a slot for a client. After a failure, the next release triggers the
     * callback.
     */
    boolean tryAcquire(boolean overTls) {
        if (!all.tryAcquire()) {
            return false;
        }
        if (overTls && !tls.tryAcquire()) {
            release(all);
            return false;
        }
        return true;
    }

    /** Acquires a slot regardless of the limit, for a connection moved by a reload. */
    void acquire(boolean overTls) {
        all.acquire();
        if (overTls) {
            tls.acquire();
        }
    }

    /** Releases a slot. */
    void releaseClient(boolean overTls) {
        if (overTls) {
            release(tls);
        }
        release(all);
    }

    private void release(ConnectionSlots slots) {
        if (slots.release()) {
            onSlotFreed.run();
        }
    }

    /**
     * Counts a client that holds a slot against all rate limits, or against none if one is
     * exceeded.
     *
     * @return 0 if it was counted, otherwise the delay in milliseconds before retrying
     */
    synchronized long count(boolean overTls) {
        boolean limited = connectionRate.limit() > 0 || sessionRate.limit() > 0;
        if (!limited && !overTls) {
            return 0;
        }
        long nowMs = clock.monotonicNs() / NS_PER_MS;
        long delayMs = Math.max(connectionRate.delayMs(nowMs), sessionRate.delayMs(nowMs));
        if (overTls) {
            delayMs = Math.max(delayMs, tlsRate.delayMs(nowMs));
        }
        if (delayMs > 0) {
            return delayMs;
        }
        connectionRate.count(nowMs);
        sessionRate.count(nowMs);
        if (overTls) {
            tlsRate.count(nowMs);
        }
        return 0;
    }

    /** Records that a TLS connection to a server has opened. */
    void tlsOpened() {
        tls.acquire();
    }

    /** Records that a TLS connection to a server has closed. */
    void tlsClosed() {
        release(tls);
    }

    @Override
    public int maxConnections() {
        return all.limit();
    }

    @Override
    public Gauge tlsConnections() {
        return tls.connections();
    }

    @Override
    public int maxTlsConnections() {
        return tls.limit();
    }

    @Override
    public RateLimit connectionRate() {
        return connectionRate;
    }

    @Override
    public RateLimit sessionRate() {
        return sessionRate;
    }

    @Override
    public RateLimit tlsRate() {
        return tlsRate;
    }
}
