package io.aplomb.balancer.state;

import io.aplomb.balancer.expr.facts.ListenerFacts;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.base.Check;
import io.aplomb.base.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Runtime state of a frontend. Thread-safe. */
public final class FrontendRuntime extends ProxyRuntime {

    /** The listening state. */
    public enum State {
        OPEN,
        /** Suspended by an operator ({@code disable frontend}). */
        PAUSED,
        /** Stopped permanently ({@code shutdown frontend}) or draining. */
        STOPPED
    }

    private final Proxy.FrontendPart part;
    private final Gauge connections = new Gauge();
    private final Rate connectionRate;
    private final Rate tlsResumptionRate;
    private final Rate monitorRate;
    private final Rate bytesOutRate;
    private final Rate compressorInRate;
    private final Rate compressorOutRate;
    private final List<ListenerRuntime> listeners;
    private final CaptureLayout captureLayout;
    private final AtomicLong logLines = new AtomicLong();
    private volatile State state = State.OPEN;
    private volatile int maxConn;

    /**
     * Counts sessions when they are admitted, because their event loops count them too late for a
     * limit.
     */
    private volatile RateLimit admissions = new RateLimit();

    FrontendRuntime(Proxy config, int defaultMaxConn, Clock clock, int loops) {
        super(config, clock, loops);
        this.part = Check.present(config.frontend(), "frontend part of " + config.name());
        this.maxConn = part.maxConn() > 0 ? part.maxConn() : defaultMaxConn;
        admissions.limit(part.rateLimitSessions());
        long nowMs = nowMs();
        this.connectionRate = new Rate(() -> counters.total(Counter.CONNECTIONS), nowMs);
        this.tlsResumptionRate = new Rate(() -> counters.total(Counter.TLS_RESUMPTIONS), nowMs);
        this.monitorRate = new Rate(() -> counters.total(Counter.MONITOR_REQUESTS), nowMs);
        this.bytesOutRate = new Rate(() -> counters.total(Counter.BYTES_OUT), nowMs);
        this.compressorInRate = new Rate(() -> counters.total(Counter.COMPRESSOR_IN), nowMs);
        this.compressorOutRate = new Rate(() -> counters.total(Counter.COMPRESSOR_OUT), nowMs);
        this.captureLayout = new CaptureLayout(part.captures());
        this.listeners =
                part.binds().stream().map(bind -> new ListenerRuntime(bind, this, loops)).toList();
    }

    /** Runtime state of one listening address, with its own counters. */
    public static final class ListenerRuntime implements ListenerFacts {
        private final Bind bind;
        private final FrontendRuntime frontend;
        private final Counters counters;
        private final Gauge gauge = new Gauge();
        private volatile boolean closed;

        private ListenerRuntime(Bind bind, FrontendRuntime frontend, int loops) {
            this.bind = bind;
            this.frontend = frontend;
            this.counters = new Counters(loops);
        }

        public Bind bind() {
            return bind;
        }

        public FrontendRuntime frontendRuntime() {
            return frontend;
        }

        public Counters counters() {
            return counters;
        }

        /**
         * Adds to the frontend's counter, and to this listener's if socket statistics are enabled.
         */
        public void count(int loop, Counter counter, long amount) {
            frontend.counters.add(loop, counter, amount);
            if (isCounted()) {
                counters.add(loop, counter, amount);
            }
        }

        /** Returns whether per-listener statistics are enabled ({@code option socket-stats}). */
        public boolean isCounted() {
            return frontend.part.socketStats();
        }

        /**
         * Returns whether its connections must end, because the address was removed or its
         * admission settings changed.
         */
        public boolean isClosed() {
            return closed;
        }

        public void close() {
            closed = true;
        }

        private void continueFrom(ListenerRuntime previous) {
            counters.continueFrom(previous.counters);
            gauge.continueFrom(previous.gauge);
        }

        /** Returns the gauge of open connections on this address. */
        public Gauge gauge() {
            return gauge;
        }

        @Override
        public int id() {
            return bind.id();
        }

        @Override
        public @Nullable String name() {
            return bind.name();
        }

        @Override
        public boolean overTls() {
            return bind.tls() != null;
        }

        @Override
        public long connections() {
            return gauge.current();
        }
    }

    /**
     * Counts a connection against {@code rate-limit sessions}.
     *
     * @return 0 if it was counted, otherwise the delay in milliseconds before retrying
     */
    public long admitSession() {
        return part.rateLimitSessions() == 0 ? 0 : admissions.tryCount(nowMs());
    }

    /** Takes back {@link #admitSession} for a connection that does not become a session. */
    public void cancelSession() {
        if (part.rateLimitSessions() > 0) {
            admissions.uncount();
        }
    }

    public Proxy.FrontendPart part() {
        return part;
    }

    /** Returns the count of logged lines. */
    public AtomicLong logLines() {
        return logLines;
    }

    public CaptureLayout captureLayout() {
        return captureLayout;
    }

    public List<ListenerRuntime> listeners() {
        return listeners;
    }

    /** Returns the gauge of open client connections. */
    public Gauge openConnections() {
        return connections;
    }

    public Rate connectionRates() {
        return connectionRate;
    }

    public Rate tlsResumptionRates() {
        return tlsResumptionRate;
    }

    /** Returns the bytes counted as sent to clients in about the last second. */
    public long bytesOutRate(long nowMs) {
        return bytesOutRate.perSecond(nowMs);
    }

    /** Returns the compressor's input bytes in about the last second. */
    public long compressorInRate(long nowMs) {
        return compressorInRate.perSecond(nowMs);
    }

    /** Returns the compressor's output bytes in about the last second. */
    public long compressorOutRate(long nowMs) {
        return compressorOutRate.perSecond(nowMs);
    }

    /** Returns the requests per second, without those for {@code monitor-uri}. */
    public long clientRequestRate() {
        long nowMs = nowMs();
        return Math.max(0, requestRate.perSecond(nowMs) - monitorRate.perSecond(nowMs));
    }

    /** Advances all rates. The housekeeping thread calls this once a second. */
    void tick(long nowMs) {
        connectionRate.tick(nowMs);
        sessionRate.tick(nowMs);
        requestRate.tick(nowMs);
        tlsKeyRate.tick(nowMs);
        tlsResumptionRate.tick(nowMs);
        monitorRate.tick(nowMs);
        bytesOutRate.tick(nowMs);
        compressorInRate.tick(nowMs);
        compressorOutRate.tick(nowMs);
    }

    public State state() {
        return state;
    }

    /** Sets the state. The engine calls this after it has changed the sockets accordingly. */
    public void state(State newState) {
        state = newState;
    }

    /** Returns the connection limit, which {@code set maxconn frontend} may have changed. */
    public int maxConn() {
        return maxConn;
    }

    public void maxConn(int limit) {
        maxConn = limit;
    }

    /** Resets the maximum values ({@code clear counters}). */
    public void clearMaxima() {
        connections.clearMaximum();
        connectionRate.clearMaximum();
        sessionRate.clearMaximum();
        requestRate.clearMaximum();
        tlsKeyRate.clearMaximum();
    }

    /** Takes over the counters and rates of the same frontend from before a reload. */
    void continueFrom(FrontendRuntime previous) {
        counters.continueFrom(previous.counters);
        connections.continueFrom(previous.connections);
        connectionRate.continueFrom(previous.connectionRate);
        sessionRate.continueFrom(previous.sessionRate);
        admissions = previous.admissions;
        admissions.limit(part.rateLimitSessions());
        requestRate.continueFrom(previous.requestRate);
        tlsKeyRate.continueFrom(previous.tlsKeyRate);
        tlsResumptionRate.continueFrom(previous.tlsResumptionRate);
        monitorRate.continueFrom(previous.monitorRate);
        bytesOutRate.continueFrom(previous.bytesOutRate);
        compressorInRate.continueFrom(previous.compressorInRate);
        compressorOutRate.continueFrom(previous.compressorOutRate);
        for (ListenerRuntime listener : listeners) {
            previous.listeners.stream()
                    .filter(old -> old.bind.endpoint().equals(listener.bind.endpoint()))
                    .findFirst()
                    .ifPresent(listener::continueFrom);
        }
    }

    // ProxyFacts

    @Override
    public int usableServers() {
        return 0;
    }

    @Override
    public long connections() {
        return connections.current();
    }

    @Override
    public long connectionSlots() {
        return Math.max(0, maxConn - connections.current());
    }

    @Override
    public long freeConnections() {
        return connectionSlots();
    }

    @Override
    public long totalQueued() {
        return 0;
    }

    @Override
    public @Nullable String defaultBackendName() {
        return part.defaultBackend();
    }
}
