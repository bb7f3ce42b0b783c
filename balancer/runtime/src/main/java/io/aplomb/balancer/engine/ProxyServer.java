package io.aplomb.balancer.engine;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.balancer.admin.CommandSession;
import io.aplomb.balancer.admin.MasterControl;
import io.aplomb.balancer.admin.dynamic.SavedStates;
import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.NginxSettings;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.balancer.observability.log.LogFiles;
import io.aplomb.balancer.observability.stats.StatsSnapshot;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.tls.LoadedTlsContexts;
import io.aplomb.balancer.tls.TlsLoadException;
import io.aplomb.balancer.tls.acme.CertificateRenewals;
import io.aplomb.balancer.transport.BindFailure;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.balancer.transport.LoopProgress;
import io.aplomb.balancer.upstream.check.HealthChecks;
import io.aplomb.base.Clock;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running load balancer: the engine that carries traffic, plus health checks, logs, stick tables,
 * statistics and runtime sockets.
 *
 * <p>Control methods may be called from any thread except an event loop.
 */
public final class ProxyServer {

    private static final int WARNING = 4;

    private final Clock clock;
    private final ServerServices services;
    private final ProxyEngine engine;
    private final RoutedServers routed;
    private final ScheduledExecutorService housekeeping =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("housekeeping").factory());
    private final ScheduledFuture<?> tickTask;
    private HealthChecks checks;
    private ProxyConfig config;
    private boolean shuttingDown;
    private @Nullable ScheduledFuture<?> grace;

    /**
     * What a server starts with besides its configuration.
     *
     * @param sockets used in place of new ones where they match
     * @param beforeServing runs when all files and addresses are open, and nothing has been read
     *     from the network
     * @param underDaemon whether a daemon coordinates the ACME orders
     * @param suspended the names of the frontends that start {@linkplain ProxyEngine#suspend
     *     suspended}
     */
    public record Startup(
            InheritedSockets sockets,
            RouteTable routes,
            LogFiles logFiles,
            Runnable beforeServing,
            boolean underDaemon,
            Set<String> suspended) {
        public static Startup of(InheritedSockets sockets) {
            return new Startup(
                    sockets, RouteTable.EMPTY, new LogFiles(), () -> {}, false, Set.of());
        }

        /** Returns a start after which a frontend's addresses are bound, but do not listen yet. */
        public static Startup suspending(String frontend) {
            return new Startup(
                    InheritedSockets.none(),
                    RouteTable.EMPTY,
                    new LogFiles(),
                    () -> {},
                    false,
                    Set.of(frontend));
        }
    }

    private ProxyServer(
            ProxyConfig config,
            Clock clock,
            ServerServices services,
            ProxyEngine engine,
            HealthChecks checks,
            RoutedServers routed) {
        this.routed = routed;
        this.config = config;
        this.clock = clock;
        this.services = services;
        this.engine = engine;
        this.checks = checks;
        this.tickTask = housekeeping.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    /**
     * Loads certificates, binds every address, and starts health checks and service.
     *
     * @throws ServerStartException if a certificate or address is unavailable; nothing is left
     *     running
     */
    public static ProxyServer start(ProxyConfig config, ServerOptions options, Clock clock)
            throws ServerStartException {
        return start(config, options, clock, Startup.of(InheritedSockets.none()));
    }

    /** Starts the server with sockets or routes from another process. */
    public static ProxyServer start(
            ProxyConfig config, ServerOptions options, Clock clock, Startup startup)
            throws ServerStartException {
        HeapTrimmer.start();
        long nowMs = clock.monotonicNs() / NS_PER_MS;
        SavedStates saved = SavedStates.read(config, List.of(), nowMs);
        InitialAddresses names = InitialAddresses.resolve(config, null, saved);
        LoadedTlsContexts tls = tlsOf(config);
        openLogs(config, startup.logFiles());
        ServerServices services =
                new ServerServices(
                        config, options, clock, startup.underDaemon(), startup.logFiles());
        services.configureLogging(config);
        services.use(services.tablesFor(config));
        try {
            services.intake().prepare(config.logs().forwards());
            ProxyEngine engine =
                    ProxyEngine.start(
                            new ProxyEngine.Plan(config, tls, services.listeners(config, tls)),
                            services.engineOptions(),
                            startup.sockets(),
                            startup.suspended());
            names.applyTo(engine.proxies());
            saved.applyTo(engine.proxies(), services.nowMs());
            RoutedServers routed = new RoutedServers(startup.routes());
            routed.initialize(engine.proxies(), null);
            services.attach(engine);
            services.useRings(config.logs(), tls);
            startup.beforeServing().run();
            services.intake().use(config.logs().forwards());
            services.useCertificates(config, tls);
            HealthChecks checks = services.startChecks(config, tls);
            services.watchNames();
            services.joinPeers(config, tls);
            engine.startAccepting();
            return new ProxyServer(config, clock, services, engine, checks, routed);
        } catch (BindFailure failure) {
            services.close();
            throw startException(failure);
        }
    }

    /** Returns the data path, for monitoring and control. */
    public ProxyEngine engine() {
        return engine;
    }

    /**
     * Opens the master socket ({@code -S}), which reloads do not affect.
     *
     * @throws ServerStartException if its address cannot be bound
     */
    public void listenForMaster(
            StatsSocket socket, MasterControl control, InheritedSockets inherited)
            throws ServerStartException {
        try {
            engine.listenPermanently(services.master(socket, control), inherited);
        } catch (BindFailure failure) {
            throw startException(failure);
        }
    }

    /** Sets the messages about the active configuration that {@code show startup-logs} prints. */
    public void startupLogs(String lines) {
        services.commands().startupLogs(lines);
    }

    /** Returns the renewals of the ACME certificates. */
    public CertificateRenewals renewals() {
        return services.renewals();
    }

    /** Reopens the log files that this process has opened itself, after they were rotated. */
    public synchronized void reopenLogs() throws ServerStartException {
        openLogs(config, services.logFiles());
    }

    /** Writes a message about the process to the {@code error_log} of an nginx configuration. */
    public void logError(int level, String message) {
        NginxSettings nginx = engine.proxies().config().nginx();
        if (nginx != null) {
            services.nginx()
                    .logError(
                            nginx.errorLogs(),
                            level,
                            Instant.ofEpochMilli(clock.wallMs()).atZone(ZoneId.systemDefault()),
                            message);
        }
    }

    private static void openLogs(ProxyConfig config, LogFiles files) throws ServerStartException {
        try {
            files.open(config.nginx() == null ? Set.of() : config.nginx().logFiles());
        } catch (IOException failure) {
            throw new ServerStartException(null, String.valueOf(failure.getMessage()), failure);
        }
    }

    /** Returns a snapshot of all statistics. */
    public StatsSnapshot statistics() {
        return services.reader().read(engine.proxies());
    }

    /** Returns the loaded certificates that expire first. */
    public List<CertificateStatus> certificates() {
        return services.tls().firstToExpire().stream().map(renewals()::withOrder).toList();
    }

    /**
     * Runs a runtime socket command at the admin level.
     *
     * @return the response without surrounding whitespace; commands that only change state return
     *     an empty string or an error message
     */
    public String command(String line) {
        return services.commands()
                .run(line, new CommandSession(StatsSocket.Level.ADMIN, 0))
                .strip();
    }

    /**
     * Replaces the configuration atomically. Addresses, certificates, stick tables and listening
     * sockets are prepared alongside those in use, and none is activated until all are ready.
     * Established connections finish on the old configuration. Health, counters and stick tables
     * carry over by name.
     *
     * @throws ServerStartException if preparation fails; the running configuration is unchanged
     */
    public void reload(ProxyConfig next) throws ServerStartException {
        reload(next, InheritedSockets.none());
    }

    /**
     * Reloads in a process that lacks the privileges to bind some addresses.
     *
     * @param bound sockets for new bind lines; this process binds any that it omits
     */
    public synchronized void reload(ProxyConfig next, InheritedSockets bound)
            throws ServerStartException {
        if (shuttingDown) {
            throw new ServerStartException(null, "the process is shutting down");
        }
        SavedStates saved = SavedStates.read(next, engine.proxies().backends(), services.nowMs());
        InitialAddresses names = InitialAddresses.resolve(next, engine.proxies(), saved);
        LoadedTlsContexts tls = tlsOf(next);
        openLogs(next, services.logFiles());
        Map<String, StickTable> tables = services.tablesFor(next);
        ProxyEngine.Plan plan = new ProxyEngine.Plan(next, tls, services.listeners(next, tls));
        HealthChecks previous = checks;
        synchronized (routed) {
            try {
                services.intake().prepare(next.logs().forwards());
                engine.reload(
                        plan,
                        bound,
                        proxies -> {
                            names.applyTo(proxies);
                            saved.applyTo(proxies, services.nowMs());
                            routed.initialize(proxies, engine.proxies());
                            services.use(tables);
                            services.use(next.logs(), tls);
                            services.useCertificates(next, tls);
                        });
            } catch (BindFailure failure) {
                services.intake().abort();
                throw startException(failure);
            }
            config = next;
            checks = services.startChecks(next, tls);
            routed.apply(engine, services);
        }
        services.watchNames();
        services.joinPeers(next, tls);
        previous.close();
        services.configureLogging(next);
    }

    /**
     * Moves the servers that follow cluster resources, and returns when new requests see that. Has
     * no effect once the server has stopped.
     */
    public void routes(RouteTable table) {
        synchronized (routed) {
            routed.use(table);
            applyRoutes();
        }
    }

    private void applyRoutes() {
        engine.unlessStopped(() -> routed.apply(engine, services));
    }

    /**
     * Leaves new connections to a process that has the same sockets, and stops when the last
     * connection ends. Returns immediately.
     */
    public synchronized void retire() {
        if (!shuttingDown) {
            shuttingDown = true;
            services.stopping();
            services.intake().close();
            checks.close();
            engine.retire(config.global().hardStopAfterMs());
            services.handOverTables();
        }
    }

    /** Returns all log targets of a configuration. */
    public static Set<LogTarget> logTargets(ProxyConfig config) {
        return InitialAddresses.logTargets(config);
    }

    /**
     * Stops accepting after {@code grace}, and stops when the last connection ends. Returns
     * immediately.
     */
    public synchronized void drain() {
        if (shuttingDown) {
            return;
        }
        shuttingDown = true;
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

    /** Stops immediately. */
    public synchronized void stop() {
        if (grace != null) {
            grace.cancel(false);
        }
        shuttingDown = true;
        services.stopping();
        checks.close();
        engine.stop();
        services.leavePeers();
        services.logFiles().flush();
    }

    /** Returns the event loops that do not run a task in time. Must not be called on one. */
    public List<LoopProgress> lateLoops(long timeoutMs) {
        return engine.loops().late(timeoutMs);
    }

    /** Waits for the engine to stop, then releases the remaining resources. */
    public void awaitEnd() throws InterruptedException {
        engine.awaitEnd();
        // An idle engine can stop before the draining thread has started the table handover.
        synchronized (this) {
            services.leavePeers();
        }

        tickTask.cancel(false);
        housekeeping.shutdown();
        checks.close();
        services.close();
    }

    private void tick() {
        RunningProxies proxies = engine.proxies();
        proxies.tick(clock.monotonicNs() / NS_PER_MS);
        services.pollRequests(proxies);
        synchronized (routed) {
            if (routed.isActive()) {
                // For servers that were added at run time, and for expired hold times.
                applyRoutes();
            }
        }
    }

    /**
     * Loads all TLS files without starting anything.
     *
     * @throws ServerStartException for the first file that cannot be used
     */
    public static void checkCertificates(ProxyConfig config) throws ServerStartException {
        tlsOf(config);
    }

    private static LoadedTlsContexts tlsOf(ProxyConfig config) throws ServerStartException {
        try {
            return LoadedTlsContexts.load(config);
        } catch (TlsLoadException e) {
            throw new ServerStartException(e.position(), String.valueOf(e.getMessage()), e);
        }
    }

    private static ServerStartException startException(BindFailure failure) {
        return new ServerStartException(
                failure.position(), String.valueOf(failure.getMessage()), failure);
    }
}
