package io.aplomb.balancer.state;

import io.aplomb.balancer.expr.facts.ServerFacts;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.upstream.balance.Candidate;
import io.aplomb.balancer.upstream.health.HealthSettings;
import io.aplomb.balancer.upstream.health.PassiveHealthCheck;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.balancer.upstream.health.ServerState;
import io.aplomb.base.net.IpAddress;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runtime state of a server: its load, counters and usability.
 *
 * <p>Readable from any thread. Usability and weights change only through {@link BackendRuntime},
 * whose lock keeps the balancer consistent.
 */
public final class ServerRuntime implements Candidate, ServerFacts {

    private final Server config;
    private final BackendRuntime backend;
    private final Counters counters;
    private final SessionPhaseTimes times;
    private final Gauge sessions = new Gauge();
    private final Gauge idleConnections = new Gauge();
    private final Gauge usedConnections = new Gauge();
    private final LoopPools pools;
    private final Rate sessionRate;
    private final WaitQueue queue = new WaitQueue();
    private final ServerHealth health;
    private final @Nullable PassiveHealthCheck failures;
    private volatile TrafficObserver observer;

    private volatile int waiting;
    private volatile LatestGenerationRef<ServerRuntime> lineage = new LatestGenerationRef<>(this);
    private volatile @Nullable String hostName;
    private volatile @Nullable String serviceHost;
    private volatile boolean dynamic;
    private volatile @Nullable TlsClient tls;
    private volatile EndpointSpec endpoint;
    private volatile @Nullable String movedTo;
    private volatile CheckTarget checkTarget;
    private volatile AgentTarget agentTarget;
    private volatile int maxConn;
    private volatile int userWeight;
    private volatile int effectiveWeight;
    private volatile int portOffset;
    private volatile boolean tlsSwitched;
    private volatile int throttlePercent = 100;
    private volatile boolean up;
    private volatile boolean draining;
    private volatile boolean inMaintenance;
    private volatile boolean suspended;
    private volatile @Nullable String ejection;
    private volatile ServerFeedback feedback = new ServerFeedback();
    private volatile long lastSessionMs = -1;

    ServerRuntime(Server config, BackendRuntime backend, int loops, long nowMs) {
        this.config = config;
        this.backend = backend;
        this.counters = new Counters(loops);
        this.times = new SessionPhaseTimes(loops);
        this.pools = new LoopPools(loops);
        this.sessionRate = new Rate(() -> counters.total(Counter.SESSIONS), nowMs);
        this.endpoint = config.endpoint();
        this.tls = config.tls();
        this.hostName = config.endpoint() instanceof EndpointSpec.Host host ? host.name() : null;
        this.maxConn = config.maxConn();
        this.userWeight = config.weight();
        this.effectiveWeight = config.weight() * WEIGHT_SCALE;
        this.portOffset = config.portOffset();
        this.inMaintenance = config.disabled();
        this.health =
                new ServerHealth(HealthSettings.of(backend.name(), config, backend.part()), nowMs);
        this.up = health.state() != ServerState.STOPPED;
        ServerCheck checks = config.check();
        ServerCheck.FailureLimit limit = checks.failureLimit();
        this.failures = limit == null ? null : new PassiveHealthCheck(limit);
        this.observer = observing(TrafficObserver.NONE);
        this.checkTarget = new CheckTarget(checks.address(), checks.port());
        ServerCheck.Agent agent = checks.agent();
        this.agentTarget =
                agent == null
                        ? new AgentTarget(checks.address(), checks.port(), null)
                        : new AgentTarget(agent.address(), agent.port(), agent.send());
    }

    public Server config() {
        return config;
    }

    public BackendRuntime backendRuntime() {
        return backend;
    }

    /**
     * Returns whether the other is this server, possibly from a configuration before or after a
     * reload.
     */
    public boolean continues(@Nullable ServerRuntime other) {
        return other == this
                || (other != null
                        && other.name().equals(name())
                        && other.backend.name().equals(backend.name()));
    }

    /** Returns whether {@code add server} created this server. */
    public boolean isDynamic() {
        return dynamic;
    }

    /** Marks the server as created by {@code add server}. */
    public void markDynamic() {
        dynamic = true;
    }

    /** Returns the host name to resolve, or null. {@code set server fqdn} may have changed it. */
    public @Nullable String hostName() {
        return hostName;
    }

    /** Sets the host name, which takes effect when name resolution is restarted. */
    public void hostName(String name) {
        hostName = name;
    }

    /** Returns the target of the SRV record assigned to this server, or null. */
    public @Nullable String serviceHost() {
        return serviceHost;
    }

    public void serviceHost(@Nullable String target) {
        serviceHost = target;
    }

    /**
     * Returns the TLS settings for new connections, or null for none. {@code set server ssl} may
     * have changed them.
     */
    public @Nullable TlsClient tls() {
        return tls;
    }

    /** Changes the TLS settings. Connections made with the previous setting are not reused. */
    public void tls(@Nullable TlsClient settings) {
        tls = settings;
        tlsSwitched = true;
        moveTo(endpoint);
    }

    /** Returns whether {@code set server ssl} has ever been run. */
    public boolean tlsSwitched() {
        return tlsSwitched;
    }

    /**
     * Returns whether the server has no port of its own and uses the port to which the client
     * connected.
     */
    public boolean usesClientPort() {
        return endpoint instanceof EndpointSpec.Inet inet && inet.port() == 0;
    }

    /**
     * Returns the offset added to the client's port, which {@code set server addr} may have
     * changed.
     */
    public int portOffset() {
        return portOffset;
    }

    public void portOffset(int offset) {
        portOffset = offset;
    }

    /** Returns the server that currently owns the slots: this one, unless it has been replaced. */
    public ServerRuntime newest() {
        return lineage.newest();
    }

    /** Returns whether both servers have the same address and connection settings. */
    public boolean isReachedAs(ServerRuntime other) {
        TlsClient settings = tls;
        return endpoint.equals(other.endpoint)
                && connectionSettings().equals(other.connectionSettings())
                && (settings == null || backend.tls().verifiesAs(settings, other.backend.tls()));
    }

    /**
     * Returns the connection settings as text, because compiled expressions compare by identity.
     */
    private String connectionSettings() {
        return tls + " " + config.protocol() + " " + config.sendProxy() + " " + config.connect();
    }

    /**
     * Shares the slots of a predecessor with the same address, so that {@code maxconn} covers both.
     */
    void takeSlotsOf(ServerRuntime previous) {
        if (config.endpoint().equals(previous.config.endpoint())) {
            sessions.continueFrom(previous.sessions);
            lineage = previous.lineage;
            lineage.passTo(this);
        }
    }

    /** Takes over the health of a predecessor with the same address and kinds of checks. */
    void takeHealthOf(ServerRuntime previous, long nowMs) {
        ServerCheck before = previous.config.check();
        boolean same =
                !previous.dynamic
                        && (config.disabled()
                                || !previous.config.disabled()
                                || !previous.inMaintenance)
                        && (config.track() == null) == (previous.config.track() == null)
                        && config.endpoint().equals(previous.config.endpoint())
                        && config.check().enabled() == before.enabled()
                        && (config.check().agent() == null) == (before.agent() == null);
        if (same) {
            health.continueFrom(previous.health);
            publish(health, nowMs);
        }
    }

    public Counters counters() {
        return counters;
    }

    /** Returns the timing statistics of the sessions. */
    public SessionPhaseTimes times() {
        return times;
    }

    /** Returns the gauge of active requests (HTTP) or connections (TCP). */
    public Gauge sessions() {
        return sessions;
    }

    /** Returns the gauge of idle connections across all loops. */
    public Gauge idleConnections() {
        return idleConnections;
    }

    /**
     * Counts another idle connection. Returns false if the {@code pool-*} settings allow no more.
     */
    public boolean admitIdle() {
        Server settings = config();
        return settings.poolMaxConn() != 0
                && settings.poolPurgeDelayMs() > 0
                && idleConnections().tryIncrement(settings.poolMaxConn());
    }

    /** Returns the gauge of connections in use across all loops. */
    public Gauge usedConnections() {
        return usedConnections;
    }

    public LoopPools pools() {
        return pools;
    }

    /**
     * Returns a pool metric summed over all loops. TCP mode has no pools and reports the peak
     * connections in use.
     */
    public int connectionDemand(ToIntFunction<PoolMetrics> metric) {
        return backend.isHttp() ? pools.each(metric).sum() : usedConnections.maximum();
    }

    public Rate sessionRates() {
        return sessionRate;
    }

    /** Returns the current address, which {@code set server addr} may have changed. */
    public EndpointSpec endpoint() {
        return endpoint;
    }

    /** Changes the address for new connections. */
    public void moveTo(EndpointSpec newEndpoint) {
        endpoint = newEndpoint;
        boolean asConfigured =
                newEndpoint.equals(config.endpoint()) && (tls == null) == (config.tls() == null);
        // Written last, so that a thread which sees this value also sees the new endpoint.
        movedTo = asConfigured ? null : newEndpoint.text() + (tls == null ? "" : " ssl");
        if (config.hashKey() != Server.HashKey.ID) {
            backend.rebuildBalancer();
        }
    }

    /**
     * Increments the counter of this server and of its backend, whose count outlives the server.
     * Must run on the given loop.
     */
    public void count(int loop, Counter counter) {
        counters().increment(loop, counter);
        backend.counters().increment(loop, counter);
    }

    /**
     * Returns the current address if it differs from the configured one, otherwise null.
     * Connections to any other address must not be reused.
     */
    public @Nullable String movedTo() {
        return movedTo;
    }

    /**
     * Returns the check target, which {@code set server check-addr} and {@code check-port} may have
     * changed.
     */
    public CheckTarget checkTarget() {
        return checkTarget;
    }

    /** Changes the check target. */
    public void changeCheckTarget(CheckTarget target) {
        checkTarget = target;
    }

    /** Returns the agent's address and the string sent to it. */
    public AgentTarget agentTarget() {
        return agentTarget;
    }

    /** Changes the agent's address or the string sent to it. */
    public void changeAgentTarget(AgentTarget target) {
        agentTarget = target;
    }

    /**
     * Returns the connection limit, or 0 for none. {@code set maxconn server} may have changed it.
     */
    public int maxConn() {
        return maxConn;
    }

    void maxConn(int limit) {
        maxConn = limit;
    }

    /** Returns the monotonic time of the last session, or -1 if there was none. */
    public long lastSessionMs() {
        return lastSessionMs;
    }

    /** Returns the percentage of the weight in effect during slow start, otherwise 100. */
    public int throttlePercent() {
        return throttlePercent;
    }

    public boolean draining() {
        return draining;
    }

    public boolean inMaintenance() {
        return inMaintenance;
    }

    /** Returns the effective weight in configuration units, rounded up. */
    @Override
    public int shownWeight() {
        return (effectiveWeight() + WEIGHT_SCALE - 1) / WEIGHT_SCALE;
    }

    /** Returns the peak length of the server's queue. */
    public int queueMaximum() {
        return queue.maximum();
    }

    /** Resets the maximum values. */
    public void clearMaxima() {
        sessions.clearMaximum();
        times.clearMaxima();
        sessionRate.clearMaximum();
        queue.clearMaximum();
    }

    /**
     * Returns the current request limit, or 0 for none. It scales from {@code minconn} to {@code
     * maxconn} with the backend's load, and is reduced during slow start.
     */
    int dynamicMaxConn() {
        int limit = maxConn;
        if (limit == 0) {
            return 0;
        }
        int minConn = config.minConn();
        int fullConn = backend.fullConn();
        if (minConn > 0 && minConn < Math.min(limit, config.maxConn()) && fullConn > 0) {
            int load = backend.sessions().current();
            if (load < fullConn) {
                limit = Math.max(minConn, (int) ((long) load * limit / fullConn));
            }
        }
        return throttlePercent < 100 ? Math.max(1, limit * throttlePercent / 100) : limit;
    }

    private TrafficObserver observing(TrafficObserver next) {
        return failures == null ? next : new FailureObserver(backend, this, next);
    }

    /**
     * Returns the passive health check state, or null without {@code max-fails}. Requires the
     * backend's lock.
     */
    @Nullable PassiveHealthCheck failures() {
        return failures;
    }

    /**
     * Returns whether the server is suspended after too many failed requests ({@code max-fails}).
     */
    public boolean isSuspended() {
        return suspended;
    }

    /** Requires the backend's lock. The caller must then refresh the balancer. */
    void suspend(boolean now) {
        suspended = now;
    }

    /** Returns whether the server is ejected from rotation as an outlier. */
    public boolean isEjected() {
        return ejection != null;
    }

    /** Returns the reason for which the server is ejected, or an empty string. */
    public String ejection() {
        return Objects.requireNonNullElse(ejection, "");
    }

    /** Ejects the server, or restores it for null. The backend must then refresh the balancer. */
    void eject(@Nullable String reason) {
        ejection = reason;
    }

    /** Returns the measurements from live traffic. */
    public ServerFeedback feedback() {
        return feedback;
    }

    /** Returns the observer to notify of live traffic results ({@code observe}). */
    public TrafficObserver observer() {
        return observer;
    }

    /** Sets the observer. The health checks call this when they start. */
    public void observer(TrafficObserver newObserver) {
        observer = observing(newObserver);
    }

    /** Requires the backend's lock. */
    ServerHealth health() {
        return health;
    }

    WaitQueue queue() {
        return queue;
    }

    /** Publishes the queue length. Called under the backend's lock after each queue change. */
    void publishQueue() {
        waiting = queue.size();
    }

    void usedAt(long nowMs) {
        lastSessionMs = nowMs;
    }

    /** Requires the backend's lock. The caller must then refresh the balancer. */
    void publish(ServerHealth now, long nowMs) {
        up = now.state() != ServerState.STOPPED;
        draining = now.draining();
        inMaintenance = now.inMaintenance();
        throttlePercent = now.throttlePercent(nowMs);
        userWeight = now.userWeight();
        effectiveWeight = now.effectiveWeight(now.userWeight(), nowMs);
    }

    // Candidate

    @Override
    public int id() {
        return config.id();
    }

    @Override
    public int effectiveWeight() {
        return effectiveWeight;
    }

    @Override
    public boolean usable() {
        return isAvailable() && ejection == null;
    }

    /** Returns whether the server is usable, apart from an ejection. */
    boolean isAvailable() {
        return up && !draining && !inMaintenance && !suspended;
    }

    /**
     * Returns whether the server accepts its persistent clients, as a draining server still does.
     */
    public boolean acceptsPersistentClients() {
        return usable() || (isUp() && draining());
    }

    @Override
    public int activeConnections() {
        return sessions.current() + waiting;
    }

    @Override
    public boolean queueFull() {
        int limit = dynamicMaxConn();
        return limit > 0 && activeConnections() - limit >= config.maxQueue();
    }

    @Override
    public boolean saturated() {
        int limit = dynamicMaxConn();
        return limit > 0 && (waiting > 0 || sessions.current() >= limit);
    }

    @Override
    public int hashKey() {
        return RingKey.of(this);
    }

    // ServerFacts

    @Override
    public String name() {
        return config.name();
    }

    @Override
    public boolean isUp() {
        return up && !inMaintenance;
    }

    @Override
    public long connections() {
        return sessions.current();
    }

    @Override
    public long freeConnections() {
        int limit = dynamicMaxConn();
        return limit == 0 ? -1 : Math.max(0, limit - sessions.current() - waiting);
    }

    @Override
    public long queued() {
        return waiting;
    }

    /** Takes over the counters and rates of the same server from before a reload. */
    void continueFrom(ServerRuntime previous) {
        counters.continueFrom(previous.counters);
        times.continueFrom(previous.times);
        sessionRate.continueFrom(previous.sessionRate);
        if (config.endpoint().equals(previous.config.endpoint())) {
            feedback = previous.feedback;
            ejection = backend.safeguards().ejections() == null ? null : previous.ejection;
        }
    }

    @Override
    public long sessionRate() {
        return sessionRate.perSecond(backend.clock().monotonicNs() / 1_000_000);
    }

    @Override
    public int userWeight() {
        return userWeight;
    }

    @Override
    public int initialWeight() {
        return config.weight();
    }

    @Override
    public @Nullable IpAddress address() {
        return endpoint instanceof EndpointSpec.Inet inet ? inet.address() : null;
    }

    @Override
    public int port() {
        return endpoint.port();
    }
}
