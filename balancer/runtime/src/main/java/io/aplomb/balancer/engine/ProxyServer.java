package io.aplomb.balancer.engine;

import io.aplomb.balancer.admin.CommandSession;
import io.aplomb.balancer.admin.MasterControl;
import io.aplomb.balancer.admin.dynamic.SavedStates;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.balancer.observability.stats.StatsSnapshot;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.tls.LoadedTlsContexts;
import io.aplomb.balancer.tls.TlsLoadException;
import io.aplomb.balancer.transport.BindFailure;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.balancer.upstream.check.HealthChecks;
import io.aplomb.base.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A load balancer that runs: the engine that carries traffic, and around it health checks, logs,
 * stick tables, statistics and the runtime sockets.
 *
 * <p>Control methods may be called from any thread but an event loop's.
 */
public final class ProxyServer {

    private static final long NS_PER_MS = 1_000_000;

    private static final int WARNING = 4;

    private final Clock clock;
    private final ServerServices services;
    private final ProxyEngine engine;
    private final ScheduledExecutorService housekeeping =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("housekeeping").factory());
    private final ScheduledFuture<?> ticking;
    private HealthChecks checks;
    private ProxyConfig config;
    private boolean ending;
    private @Nullable ScheduledFuture<?> grace;

    private ProxyServer(
            ProxyConfig config,
            Clock clock,
            ServerServices services,
            ProxyEngine engine,
            HealthChecks checks) {
        this.config = config;
        this.clock = clock;
        this.services = services;
        this.engine = engine;
        this.checks = checks;
        this.ticking = housekeeping.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    /**
     * Loads certificates, binds every address, begins to check and to serve.
     *
     * @throws ServerStartException when a certificate or an address cannot be had; nothing runs
     *     then
     */
    public static ProxyServer start(ProxyConfig config, ServerOptions options, Clock clock)
            throws ServerStartException {
        return start(config, options, clock, InheritedSockets.none());
    }

    /** The same with the listening sockets of a former process ({@code -x}), as far as they fit. */
    public static ProxyServer start(
            ProxyConfig config, ServerOptions options, Clock clock, InheritedSockets inherited)
            throws ServerStartException {
        long nowMs = clock.monotonicNs() / NS_PER_MS;
        SavedStates saved = SavedStates.read(config, List.of(), nowMs);
        HostNames names = HostNames.resolve(config, null, saved);
        LoadedTlsContexts tls = tlsOf(config);
        ServerServices services = new ServerServices(config, options, clock);
        services.use(services.tablesFor(config));
        try {
            services.intake().prepare(config.logs().forwards());
            ProxyEngine engine =
                    ProxyEngine.start(
                            new ProxyEngine.Plan(config, tls, services.listeners(config, tls)),
                            services.engineOptions(),
                            inherited);
            names.applyTo(engine.proxies());
            saved.applyTo(engine.proxies(), services.nowMs());
            services.attach(engine);
            services.use(config.logs(), tls);
            services.useCertificates(config, tls);
            HealthChecks checks = services.startChecks(config, tls);
            services.watchNames();
            services.joinPeers(config, tls);
            engine.begin();
            return new ProxyServer(config, clock, services, engine, checks);
        } catch (BindFailure failure) {
            services.close();
            throw refused(failure);
        }
    }

    /** The data path, for what shows or steers it. */
    public ProxyEngine engine() {
        return engine;
    }

    /**
     * Opens the master socket ({@code -S}), which no reload changes.
     *
     * @throws ServerStartException when its address cannot be had
     */
    public void listenForMaster(StatsSocket socket, MasterControl control)
            throws ServerStartException {
        try {
            engine.listenAlways(services.master(socket, control));
        } catch (BindFailure failure) {
            throw refused(failure);
        }
    }

    /** What was said of the configuration in force, for {@code show startup-logs}. */
    public void startupLogs(String lines) {
        services.commands().startupLogs(lines);
    }

    /** All figures of this moment. */
    public StatsSnapshot statistics() {
        return services.reader().read(engine.proxies());
    }

    /**
     * Has a command of the runtime sockets carried out, with all rights.
     *
     * @return its answer, without line ends around it; for those that only change something empty,
     *     or why not
     */
    public String command(String line) {
        return services.commands()
                .run(line, new CommandSession(StatsSocket.Level.ADMIN, 0))
                .strip();
    }

    /**
     * Swaps a new configuration in, wholly or not at all: names, certificates, stick tables and
     * listening sockets are made ready beside those in use, and only when all of them are there is
     * any of them used. Connections in flight end on the old configuration; health, counters and
     * stick tables of what keeps its name go on.
     *
     * @throws ServerStartException when it cannot be had: the running one stays as it was
     */
    public void reload(ProxyConfig next) throws ServerStartException {
        reload(next, _ -> InheritedSockets.none());
    }

    /**
     * The same for a process that may not bind every address.
     *
     * @param binder is asked for the sockets of new lines; what it leaves out is bound here
     */
    public synchronized void reload(ProxyConfig next, Function<List<Bind>, InheritedSockets> binder)
            throws ServerStartException {
        if (ending) {
            throw new ServerStartException(null, "the program is ending");
        }
        SavedStates saved = SavedStates.read(next, engine.proxies().backends(), services.nowMs());
        HostNames names = HostNames.resolve(next, engine.proxies(), saved);
        LoadedTlsContexts tls = tlsOf(next);
        Map<String, StickTable> tables = services.tablesFor(next);
        ProxyEngine.Plan plan = new ProxyEngine.Plan(next, tls, services.listeners(next, tls));
        try (InheritedSockets bound = binder.apply(engine.newBinds(plan))) {
            services.intake().prepare(next.logs().forwards());
            engine.reload(
                    plan,
                    bound,
                    proxies -> {
                        names.applyTo(proxies);
                        saved.applyTo(proxies, services.nowMs());
                        services.use(tables);
                        services.use(next.logs(), tls);
                        services.useCertificates(next, tls);
                    });
        } catch (BindFailure failure) {
            services.intake().giveUp();
            throw refused(failure);
        }
        config = next;
        HealthChecks former = checks;
        checks = services.startChecks(next, tls);
        services.watchNames();
        services.joinPeers(next, tls);
        former.close();
        services.logAs(next);
    }

    /** Stops accepting, after {@code grace}, and ends with the last connection; returns at once. */
    public synchronized void drain() {
        if (ending) {
            return;
        }
        ending = true;
        long graceMs = config.global().process().lifecycle().graceMs();
        if (graceMs == 0) {
            drainNow();
        } else {
            engine.announceStop();
            grace = housekeeping.schedule(this::drainNow, graceMs, TimeUnit.MILLISECONDS);
        }
    }

    private synchronized void drainNow() {
        services.stopping();
        services.intake().close();
        services.announce(config, "Stopping proxy %s in 0 ms.", WARNING);
        checks.close();
        engine.drain(config.global().hardStopAfterMs());
        services.handOverTables();
    }

    /** Ends now. */
    public synchronized void stop() {
        if (grace != null) {
            grace.cancel(false);
        }
        ending = true;
        services.stopping();
        checks.close();
        engine.stop();
        services.leavePeers();
    }

    /** Waits for the end, then lets go of the rest. */
    public void awaitEnd() throws InterruptedException {
        engine.awaitEnd();
        ticking.cancel(false);
        housekeeping.shutdown();
        checks.close();
        services.close();
    }

    private void tick() {
        RunningProxies proxies = engine.proxies();
        proxies.tick(clock.monotonicNs() / NS_PER_MS);
        services.lookAtRequests(proxies);
    }

    /**
     * Reads all files of TLS and starts nothing.
     *
     * @throws ServerStartException for the first that cannot be used
     */
    public static void checkCertificates(ProxyConfig config) throws ServerStartException {
        var _ = tlsOf(config);
    }

    private static LoadedTlsContexts tlsOf(ProxyConfig config) throws ServerStartException {
        try {
            return LoadedTlsContexts.load(config);
        } catch (TlsLoadException e) {
            throw new ServerStartException(e.position(), String.valueOf(e.getMessage()), e);
        }
    }

    private static ServerStartException refused(BindFailure failure) {
        return new ServerStartException(
                failure.position(), String.valueOf(failure.getMessage()), failure);
    }
}
