package io.aplomb.cache.service;

import io.aplomb.balancer.engine.EngineOptions;
import io.aplomb.balancer.engine.ProxyEngine;
import io.aplomb.balancer.expr.facts.LogFacts;
import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.listener.SessionServices;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.routing.cache.Caches;
import io.aplomb.balancer.routing.reply.PreparedReply;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.TrackingTable;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.transport.BindFailure;
import io.aplomb.balancer.transport.TlsContexts;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.base.Clock;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cache.store.Store;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Test fixture that runs a balancer on two event loops, with a wall clock that can be advanced. */
public final class CachingProxy implements AutoCloseable {
    private static final String DEFAULTS =
            """
            defaults
                mode http
                timeout client 60s
                timeout server 60s
                timeout connect 30s
            """;

    private final int port = Ports.free();
    private final Environment environment = new Environment();
    private final ProxyEngine engine;
    private volatile String current = "";

    private CachingProxy(String config) throws BindFailure {
        engine =
                ProxyEngine.start(
                        plan(config),
                        new EngineOptions(
                                2, Transport.best(), environment, environment, environment));
        engine.startAccepting();
    }

    /**
     * Starts the balancer. One frontend must bind {@code 127.0.0.1:1}, which becomes a free port.
     */
    public static CachingProxy start(String config) {
        try {
            return new CachingProxy(config);
        } catch (BindFailure failure) {
            throw new AssertionError(failure);
        }
    }

    public void reload(String config) throws BindFailure {
        engine.reload(plan(config), _ -> {});
    }

    private ProxyEngine.Plan plan(String config) {
        current = config;
        String text = DEFAULTS + config.replace("127.0.0.1:1\n", "127.0.0.1:" + port + "\n");
        FileResolver noFiles =
                new FileResolver() {
                    @Override
                    public Kind kind(String path) {
                        return Kind.ABSENT;
                    }

                    @Override
                    public Content read(String path) {
                        return new Content.Unreadable("no such file");
                    }
                };
        LoadResult result =
                HaproxyConfig.load(
                        List.of(new ConfigSource("test.cfg", text)),
                        Map.of(),
                        noFiles,
                        LoadOptions.forHost("test"));
        ProxyConfig loaded =
                Objects.requireNonNull(result.config(), result.diagnostics()::toString);
        return new ProxyEngine.Plan(loaded, TlsContexts.NONE, List.of());
    }

    public int port() {
        return port;
    }

    public Wire connect() {
        return ScriptedClient.connect(port);
    }

    public RunningProxies proxies() {
        return engine.proxies();
    }

    public Caches caches() {
        return proxies().caches();
    }

    public Store store(String name) {
        return ((ConfiguredCaches) caches()).named(name).store();
    }

    /** Advances the wall clock, by which objects age. */
    public void advance(long seconds) {
        environment.offsetMs.addAndGet(seconds * 1000);
        // An event loop reads the wall clock once a second, and for each new configuration.
        try {
            reload(current);
        } catch (BindFailure failure) {
            throw new AssertionError(failure);
        }
    }

    /** Waits for the next log line: status, termination state, retries, backend and server. */
    public String nextLog() {
        return next().text();
    }

    /** Waits for the next log line and returns its {@code %B}. */
    public long nextLoggedBytes() {
        return next().bytes();
    }

    private Line next() {
        try {
            return Objects.requireNonNull(
                    environment.lines.poll(60, TimeUnit.SECONDS), "no log line");
        } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
        }
    }

    @Override
    public void close() {
        engine.stop();
    }

    private record Line(String text, long bytes) {}

    private static final class Environment
            implements SessionServices, EngineOptions.RuleResources, Clock {
        private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();
        private final AtomicLong offsetMs = new AtomicLong();

        @Override
        public void log(Stream stream) {
            LogFacts facts = stream.logFacts();
            String text =
                    "%d %s %d%s %s/%s"
                            .formatted(
                                    facts.status(),
                                    facts.terminationState(),
                                    facts.retries(),
                                    facts.redispatched() ? "+" : "",
                                    facts.backendName(),
                                    facts.serverName());
            lines.add(new Line(text, facts.bytesToClient()));
        }

        @Override
        public void responseStarted(Stream stream) {}

        @Override
        public void connectionFailed(Stream stream, boolean noData) {}

        @Override
        public void warn(BackendRuntime backend, String line) {}

        @Override
        public void applicationError(FastCgiApp application, String line) {}

        @Override
        public PreparedReply statistics(Proxy proxy, Stream stream, boolean mayKeep) {
            return PreparedReply.SILENT_CLOSE;
        }

        @Override
        public PreparedReply metrics(Stream stream, boolean stub, boolean mayKeep) {
            return PreparedReply.SILENT_CLOSE;
        }

        @Override
        public void lookUp(
                Resolvers section,
                String host,
                boolean prefersV4,
                Consumer<@Nullable IpAddress> callback) {
            callback.accept(null);
        }

        @Override
        public @Nullable TrackingTable table(RunningProxies proxies, String name) {
            return null;
        }

        @Override
        public UserLists userLists(ProxyConfig config) {
            return (list, user, password) -> null;
        }

        @Override
        public long monotonicNs() {
            return System.nanoTime();
        }

        @Override
        public long wallMs() {
            return System.currentTimeMillis() + offsetMs.get();
        }
    }
}
