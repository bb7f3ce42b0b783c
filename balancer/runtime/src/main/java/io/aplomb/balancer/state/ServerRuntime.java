package io.aplomb.balancer.state;

import io.aplomb.balancer.expr.facts.ServerFacts;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.upstream.balance.Candidate;
import io.aplomb.balancer.upstream.health.HealthSettings;
import io.aplomb.balancer.upstream.health.LiveFailures;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.balancer.upstream.health.ServerState;
import io.aplomb.base.net.IpAddress;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A server that lives: its load, its counters, whether it may be used.
 *
 * <p>Any thread reads. Usability and weights change only through {@link BackendRuntime}, whose lock
 * keeps the balancer in step.
 */
public final class ServerRuntime implements Candidate, ServerFacts {

    private final Server config;
    private final BackendRuntime backend;
    private final Counters counters;
    private final StepTimes times;
    private final Gauge sessions = new Gauge();
    private final Gauge idleConnections = new Gauge();
    private final Gauge usedConnections = new Gauge();
    private final LoopPools pools;
    private final Rate sessionRate;
    private final WaitQueue queue = new WaitQueue();
    private final ServerHealth health;
    private final @Nullable LiveFailures failures;
    private volatile TrafficObserver observer;

    private volatile int waiting;
    private volatile Lineage<ServerRuntime> lineage = new Lineage<>(this);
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
    private volatile boolean resting;
    private volatile boolean ejected;
    private volatile ServerFeedback feedback = new ServerFeedback();
    private volatile long lastSessionMs = -1;

    ServerRuntime(Server config, BackendRuntime backend, int loops, long nowMs) {
        this.config = config;
        this.backend = backend;
        this.counters = new Counters(loops);
        this.times = new StepTimes(loops);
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
        this.failures = limit == null ? null : new LiveFailures(limit);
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

    /** Whether it is this one, or this one in another configuration before or after a reload. */
    public boolean continues(@Nullable ServerRuntime other) {
        return other == this
                || (other != null
                        && other.name().equals(name())
                        && other.backend.name().equals(backend.name()));
    }

    /** Whether {@code add server} made it. */
    public boolean isDynamic() {
        return dynamic;
    }

    /** Says that {@code add server} made it. */
    public void markDynamic() {
        dynamic = true;
    }

    /** The name it is looked up by, null for none; {@code set server fqdn} may have changed it. */
    public @Nullable String hostName() {
        return hostName;
    }

    /** Counts once names are watched anew. */
    public void hostName(String name) {
        hostName = name;
    }

    /** The target of the SRV record that it stands for, null for none. */
    public @Nullable String serviceHost() {
        return serviceHost;
    }

    public void serviceHost(@Nullable String target) {
        serviceHost = target;
    }

    /** How new connections speak TLS, null for not; {@code set server ssl} may have changed it. */
    public @Nullable TlsClient tls() {
        return tls;
    }

    /** Connections that were made in the other way are not used again. */
    public void tls(@Nullable TlsClient settings) {
        tls = settings;
        tlsSwitched = true;
        moveTo(endpoint);
    }

    /** Whether {@code set server ssl} was ever said. */
    public boolean tlsSwitched() {
        return tlsSwitched;
    }

    /** Whether it has no port of its own, and is reached at the one the client came to. */
    public boolean usesClientPort() {
        return endpoint instanceof EndpointSpec.Inet inet && inet.port() == 0;
    }

    /** Added to the client's port; {@code set server addr} may have changed it. */
    public int portOffset() {
        return portOffset;
    }

    public void portOffset(int offset) {
        portOffset = offset;
    }

    /** Who has its slots now: itself, unless it was replaced. */
    public ServerRuntime newest() {
        return lineage.newest();
    }

    /** Whether a connection to the other is made as one to this would be. */
    public boolean isReachedAs(ServerRuntime other) {
        TlsClient settings = tls;
        return endpoint.equals(other.endpoint)
                && dialling().equals(other.dialling())
                && (settings == null || backend.tls().verifiesAs(settings, other.backend.tls()));
    }

    /** As text, since compiled expressions are equal only to themselves. */
    private String dialling() {
        return tls + " " + config.protocol() + " " + config.sendProxy() + " " + config.connect();
    }

    /**
     * Shares the slots of a predecessor at the same place, so that {@code maxconn} holds for both.
     */
    void takeSlotsOf(ServerRuntime previous) {
        if (config.endpoint().equals(previous.config.endpoint())) {
            sessions.continueFrom(previous.sessions);
            lineage = previous.lineage;
            lineage.passTo(this);
        }
    }

    /** Keeps the health of a predecessor at the same place that was checked in the same way. */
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

    /** How long its sessions took. */
    public StepTimes times() {
        return times;
    }

    /** Requests (HTTP) or connections (TCP) now on the server. */
    public Gauge sessions() {
        return sessions;
    }

    /** Open connections without a request, over all loops. */
    public Gauge idleConnections() {
        return idleConnections;
    }

    /** Counts one more idle connection; false where its {@code pool-*} settings allow no more. */
    public boolean admitIdle() {
        Server settings = config();
        return settings.poolMaxConn() != 0
                && settings.poolPurgeDelayMs() > 0
                && idleConnections().tryIncrement(settings.poolMaxConn());
    }

    /** Open connections with a request, over all loops. */
    public Gauge usedConnections() {
        return usedConnections;
    }

    public LoopPools pools() {
        return pools;
    }

    /** A figure of need over all loops. TCP has no pools: there it is the most that were in use. */
    public int connectionDemand(ToIntFunction<PoolFigures> figure) {
        return backend.isHttp() ? pools.each(figure).sum() : usedConnections.maximum();
    }

    public Rate sessionRates() {
        return sessionRate;
    }

    /** Where it is now; {@code set server addr} may have moved it. */
    public EndpointSpec endpoint() {
        return endpoint;
    }

    /** Moves new connections to another address. */
    public void moveTo(EndpointSpec newEndpoint) {
        endpoint = newEndpoint;
        boolean asConfigured =
                newEndpoint.equals(config.endpoint()) && (tls == null) == (config.tls() == null);
        // Last, so that who reads it dials at least there.
        movedTo = asConfigured ? null : newEndpoint.text() + (tls == null ? "" : " ssl");
        if (config.hashKey() != Server.HashKey.ID) {
            backend.placeAnew();
        }
    }

    /** Counts for it and for its backend, whose figure outlasts it; on the loop of this index. */
    public void count(int loop, Counter counter) {
        counters().increment(loop, counter);
        backend.counters().increment(loop, counter);
    }

    /** Where it is, when that is not where its line says: connections to elsewhere are not its. */
    public @Nullable String movedTo() {
        return movedTo;
    }

    /**
     * Where it is checked; {@code set server check-addr} and {@code check-port} may have moved it.
     */
    public CheckTarget checkTarget() {
        return checkTarget;
    }

    /** Checks it somewhere else from now on. */
    public void checkAt(CheckTarget target) {
        checkTarget = target;
    }

    /** Where its agent is and what it is told. */
    public AgentTarget agentTarget() {
        return agentTarget;
    }

    /** Asks its agent somewhere else, or something else, from now on. */
    public void askAgentAt(AgentTarget target) {
        agentTarget = target;
    }

    /** The limit in force, 0 for none; {@code set maxconn server} may have changed it. */
    public int maxConn() {
        return maxConn;
    }

    void maxConn(int limit) {
        maxConn = limit;
    }

    /** Monotonic time of the last session, -1 when there was none. */
    public long lastSessionMs() {
        return lastSessionMs;
    }

    /** Percent of the weight in force while it warms up, 100 otherwise. */
    public int throttlePercent() {
        return throttlePercent;
    }

    public boolean draining() {
        return draining;
    }

    public boolean inMaintenance() {
        return inMaintenance;
    }

    /** The weight it has in the balancing now, in the configuration's unit, rounded up. */
    @Override
    public int shownWeight() {
        return (effectiveWeight() + WEIGHT_SCALE - 1) / WEIGHT_SCALE;
    }

    /** Longest its queue ever was. */
    public int queueMaximum() {
        return queue.maximum();
    }

    /** Maxima start again from the present. */
    public void clearMaxima() {
        sessions.clearMaximum();
        times.clearMaxima();
        sessionRate.clearMaximum();
        queue.clearMaximum();
    }

    /**
     * The requests it may have now: {@code maxconn}, lowered between {@code minconn} and it in
     * proportion to the backend's load, and while warming up; 0 for no limit.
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
     * What live requests did to it, null when that does not count. Under the backend's lock only.
     */
    @Nullable LiveFailures failures() {
        return failures;
    }

    /** Whether too many requests failed on it lately ({@code max-fails}). */
    public boolean isResting() {
        return resting;
    }

    /** Called under the backend's lock, which then refreshes the balancer. */
    void rest(boolean now) {
        resting = now;
    }

    /** Whether it is out of the rotation as an outlier. */
    public boolean isEjected() {
        return ejected;
    }

    /** The caller then has the backend refresh the balancer. */
    void eject(boolean now) {
        ejected = now;
    }

    /** What live traffic has shown of it. */
    public ServerFeedback feedback() {
        return feedback;
    }

    /** Told of live traffic's fortunes, where {@code observe} asks for it. */
    public TrafficObserver observer() {
        return observer;
    }

    /** Set by the health checks once they run. */
    public void observer(TrafficObserver newObserver) {
        observer = observing(newObserver);
    }

    /** Under the backend's lock only. */
    ServerHealth health() {
        return health;
    }

    WaitQueue queue() {
        return queue;
    }

    /** Called under the backend's lock after each change of the queue. */
    void publishQueue() {
        waiting = queue.size();
    }

    void usedAt(long nowMs) {
        lastSessionMs = nowMs;
    }

    /** Called under the backend's lock, which then refreshes the balancer. */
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
        return up && !draining && !inMaintenance && !resting && !ejected;
    }

    /** Whether it serves those who belong to it, which a drained server goes on doing. */
    public boolean takesItsOwn() {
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

    /** Counters and rates go on where those of the same server were before a reload. */
    void continueFrom(ServerRuntime previous) {
        counters.continueFrom(previous.counters);
        times.continueFrom(previous.times);
        sessionRate.continueFrom(previous.sessionRate);
        if (config.endpoint().equals(previous.config.endpoint())) {
            feedback = previous.feedback;
            ejected = previous.ejected && backend.safeguards().ejections() != null;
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
        return switch (endpoint) {
            case EndpointSpec.Inet inet -> inet.port();
            case EndpointSpec.Host host -> host.port();
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ -> 0;
        };
    }
}
