package io.aplomb.balancer.state;

import io.aplomb.balancer.expr.facts.ProxyDirectory;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.routing.cache.Caches;
import io.aplomb.balancer.transport.TlsContexts;
import io.aplomb.base.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Everything alive of one configuration: the snapshot that event loops read through one reference.
 */
public final class RunningProxies implements ProxyDirectory {

    private final ProxyConfig config;
    private final Map<String, FrontendRuntime> frontends = new LinkedHashMap<>();
    private final Caches caches;
    private final Gauge compressions = new Gauge();
    private final Clock clock;
    private final int loops;
    private final TlsContexts tls;
    private volatile CapturedErrors errors = new CapturedErrors();
    private volatile long compressedBytesPerSecond;
    private volatile long serial;

    /** Copied for each change, as is {@link #sections}. */
    private volatile Map<String, BackendRuntime> backends = new LinkedHashMap<>();

    private volatile List<Proxy> sections;

    /** Of a configuration whose servers do not speak TLS. */
    public RunningProxies(ProxyConfig config, int maxConn, Clock clock, int loops) {
        this(config, maxConn, clock, loops, TlsContexts.NONE);
    }

    /**
     * @param maxConn the process's limit: also the default of frontends
     * @param loops event loops that will count
     */
    public RunningProxies(
            ProxyConfig config, int maxConn, Clock clock, int loops, TlsContexts tls) {
        this.config = config;
        this.tls = tls;
        this.caches = new Caches(config.caches());
        this.clock = clock;
        this.loops = loops;
        this.compressedBytesPerSecond =
                config.global().tuning().compression().inputBytesPerSecond();
        this.sections = config.proxies();
        for (Proxy proxy : config.proxies()) {
            if (proxy.frontend() != null) {
                frontends.put(proxy.name(), new FrontendRuntime(proxy, maxConn, clock, loops));
            }
        }
        FullConnections full = new FullConnections(frontends.values());
        for (Proxy proxy : config.proxies()) {
            if (proxy.backend() != null) {
                backends.put(
                        proxy.name(), new BackendRuntime(proxy, full.of(proxy), clock, loops, tls));
            }
        }
    }

    public ProxyConfig config() {
        return config;
    }

    /** How many configurations were in force before this one. */
    public long serial() {
        return serial;
    }

    /** How many event loops there are. */
    public int loops() {
        return loops;
    }

    public Collection<FrontendRuntime> frontends() {
        return frontends.values();
    }

    public Collection<BackendRuntime> backends() {
        return backends.values();
    }

    /** The proxies of the configuration, with the backends added and deleted since. */
    public List<Proxy> sections() {
        return sections;
    }

    /** Responses that are being compressed. */
    public Gauge compressions() {
        return compressions;
    }

    public Caches caches() {
        return caches;
    }

    /** For {@code show cache}. */
    public String describeCaches() {
        return caches.describe(clock.monotonicNs());
    }

    /** For {@code show errors}. */
    public CapturedErrors errors() {
        return errors;
    }

    /** {@code maxcomprate}, 0 for no limit; {@code set rate-limit} may have changed it. */
    public long compressedBytesPerSecond() {
        return compressedBytesPerSecond;
    }

    public void compressedBytesPerSecond(long limit) {
        compressedBytesPerSecond = limit;
    }

    /** Adds a backend, unpublished. */
    public synchronized void add(Proxy proxy) {
        BackendRuntime backend =
                new BackendRuntime(
                        proxy,
                        new FullConnections(frontends.values()).of(proxy),
                        clock,
                        loops,
                        tls);
        backend.published(false);
        Map<String, BackendRuntime> next = new LinkedHashMap<>(backends);
        next.put(proxy.name(), backend);
        backends = next;
        List<Proxy> more = new ArrayList<>(sections);
        more.add(proxy);
        sections = List.copyOf(more);
    }

    /** Deletes a backend. */
    public synchronized void remove(BackendRuntime backend) {
        sections = sections.stream().filter(proxy -> proxy.id() != backend.id()).toList();
        Map<String, BackendRuntime> next = new LinkedHashMap<>(backends);
        next.remove(backend.name());
        backends = next;
    }

    /** Whether a frontend has the name of a backend in a rule, or as its default. */
    public boolean isNamedByFrontend(String backend) {
        return frontends.values().stream()
                .anyMatch(frontend -> FullConnections.backends(frontend).contains(backend));
    }

    /**
     * A server that gets nothing until it is {@linkplain #put put} into its backend. It goes on
     * from the one of that name, as after a reload.
     */
    public ServerRuntime newServer(BackendRuntime backend, Server line) {
        long nowMs = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNs());
        ServerRuntime server = new ServerRuntime(line, backend, loops, nowMs);
        ServerRuntime former = backend.server(line.name());
        if (former != null) {
            server.continueFrom(former);
            server.takeHealthOf(former, nowMs);
            server.takeSlotsOf(former);
        }
        return server;
    }

    /** Puts a server into its backend: in the place of the one of that name, else last. */
    public void put(ServerRuntime server) {
        BackendRuntime backend = server.backendRuntime();
        backend.changeServers(
                servers -> {
                    int place = servers.indexOf(backend.server(server.name()));
                    if (place < 0) {
                        servers.add(server);
                    } else {
                        servers.set(place, server);
                    }
                });
    }

    /** Takes a server out of its backend, if it is there. */
    public void takeOut(ServerRuntime server) {
        server.backendRuntime().changeServers(servers -> servers.remove(server));
    }

    /** After a reload: requests that wait here go to the backends that followed. */
    public void retire() {
        backends.values().forEach(BackendRuntime::retire);
    }

    /** Counters of same-named proxies and servers go on where the predecessor's were. */
    public void continueFrom(RunningProxies previous) {
        serial = previous.serial + 1;
        errors = previous.errors;
        compressions.continueFrom(previous.compressions);
        caches.continueFrom(previous.caches);
        frontends.forEach(
                (name, frontend) -> {
                    FrontendRuntime old = previous.frontends.get(name);
                    if (old != null) {
                        frontend.continueFrom(old);
                    }
                });
        backends.forEach(
                (name, backend) -> {
                    BackendRuntime old = previous.backends.get(name);
                    if (old != null) {
                        backend.continueFrom(old);
                    }
                });
    }

    /** Once a second, from the housekeeping thread. */
    public void tick(long nowMs) {
        for (FrontendRuntime frontend : frontends.values()) {
            frontend.tick(nowMs);
        }
        for (BackendRuntime backend : backends.values()) {
            backend.sessionRates().tick(nowMs);
            backend.requestRates().tick(nowMs);
            backend.tlsKeyRates().tick(nowMs);
            backend.times().tick();
            for (ServerRuntime server : backend.servers()) {
                server.sessionRates().tick(nowMs);
                server.times().tick();
            }
        }
    }

    @Override
    public @Nullable FrontendRuntime frontend(String name) {
        return frontends.get(name);
    }

    @Override
    public @Nullable BackendRuntime backend(String name) {
        return backends.get(name);
    }

    @Override
    public @Nullable ServerRuntime server(String backendName, String serverName) {
        BackendRuntime backend = backends.get(backendName);
        return backend == null ? null : backend.server(serverName);
    }
}
