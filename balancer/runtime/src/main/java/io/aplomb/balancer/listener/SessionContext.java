package io.aplomb.balancer.listener;

import io.aplomb.balancer.model.GlobalSettings.Tuning;
import io.aplomb.balancer.routing.stream.StreamEnvironment;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.transport.Connections;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.TlsContexts;
import io.aplomb.balancer.upstream.Dialer;
import io.aplomb.balancer.upstream.balance.Selection;
import io.aplomb.http.HeadLimits;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Resources of one configuration for the sessions of one loop. A session keeps the context it
 * started with; a keep-alive connection switches to the newest at its next request.
 */
public final class SessionContext {

    private final Loop loop;
    private final StreamEnvironment environment;
    private final RunningProxies proxies;
    private final TlsContexts tls;
    private final Connections connections;
    private final SessionServices services;
    private final Dialer dialer;
    private final HeadLimits headLimits;
    private final Map<Class<?>, Object> locals;
    private final BooleanSupplier stopping;

    public SessionContext(
            Loop loop,
            StreamEnvironment environment,
            RunningProxies proxies,
            TlsContexts tls,
            Connections connections,
            SessionServices services,
            Map<Class<?>, Object> locals,
            BooleanSupplier stopping) {
        this.stopping = stopping;
        this.loop = loop;
        this.locals = locals;
        this.environment = environment;
        this.proxies = proxies;
        this.tls = tls;
        this.connections = connections;
        this.services = services;
        this.dialer = new Dialer(loop, connections);
        Tuning tuning = proxies.config().global().tuning();
        this.headLimits =
                new HeadLimits(
                        tuning.bufferSizeBytes() - tuning.maxRewriteBytes(),
                        tuning.maxRewriteBytes(),
                        // Manual 3.2 "tune.http.maxhdr": the limit includes the start line.
                        Math.max(1, tuning.maxHeaders() - 1),
                        tuning.http1().dialect());
    }

    public Loop loop() {
        return loop;
    }

    public StreamEnvironment environment() {
        return environment;
    }

    public RunningProxies proxies() {
        return proxies;
    }

    public TlsContexts tls() {
        return tls;
    }

    public Connections connections() {
        return connections;
    }

    public SessionServices services() {
        return services;
    }

    public Dialer dialer() {
        return dialer;
    }

    /**
     * Returns a per-loop object shared by all sessions and configurations, such as a connection
     * pool. Creates it on first use.
     */
    public <T> T local(Class<T> type, Function<Loop, T> factory) {
        // The lambda would be allocated at every call, and each connection makes several.
        Object known = locals.get(type);
        return type.cast(
                known != null ? known : locals.computeIfAbsent(type, _ -> factory.apply(loop)));
    }

    /** Returns whether the process is draining, in which case responses close their connections. */
    public boolean isStopping() {
        return stopping.getAsBoolean();
    }

    /** Returns the limits of a message head, which also bound how much of a message is buffered. */
    public HeadLimits headLimits() {
        return headLimits;
    }

    public int bufferBytes() {
        return proxies.config().global().tuning().bufferSizeBytes();
    }

    /** Creates a server selection request that uses this loop's random generator. */
    public ServerRequest newServerRequest() {
        RandomGenerator random = environment::nextRandom;
        return new ServerRequest(new Selection(random));
    }
}
