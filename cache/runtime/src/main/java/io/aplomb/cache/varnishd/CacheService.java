package io.aplomb.cache.varnishd;

import io.aplomb.balancer.engine.ProxyServer;
import io.aplomb.balancer.engine.ServerOptions;
import io.aplomb.balancer.engine.ServerStartException;
import io.aplomb.balancer.expr.facts.ProxyFacts;
import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.service.DiskFiles;
import io.aplomb.balancer.service.SystemClock;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.cache.filter.VclFilters;
import io.aplomb.cache.host.VclCache;
import io.aplomb.cache.service.ConfiguredCaches;
import io.aplomb.cache.store.Store;
import io.aplomb.cache.vcl.Backend;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The running cache: its programs, and the balancer that carries their traffic. Not thread-safe.
 */
final class CacheService {
    private final Options options;
    private final Programs programs;

    private final ProxyServer server;
    private String configuration;

    /**
     * Binds the listeners and starts serving with the active program.
     *
     * @throws CommandException if an address or a certificate is unavailable
     */
    CacheService(Options options, Programs programs, ServerOptions serverOptions)
            throws CommandException {
        this.options = options;
        this.programs = programs;
        configuration = BalancerText.of(options, programs.parameters(), programs.backends());
        try {
            server =
                    ProxyServer.start(
                            withPolicy(configuration), serverOptions, SystemClock.INSTANCE);
        } catch (ServerStartException e) {
            String reason = String.valueOf(e.getMessage());
            throw new CommandException(
                    reason.contains("in use")
                            ? reason
                                    + "\nIf a load balancer has this port, give the cache another, or name the VCL file in a cache section of haproxy.cfg."
                            : reason,
                    e);
        }
    }

    private ProxyConfig withPolicy(String text) throws CommandException {
        return withPolicy(text, options, programs, () -> {});
    }

    /** Compiles a balancer configuration, and gives its cache the programs as the policy. */
    static ProxyConfig withPolicy(String text, Options options, Programs programs, Runnable onClose)
            throws CommandException {
        ProxyConfig config = compile(text);
        VclCache program = new VclCache(programs, new VclFilters(programs::parameters), onClose);
        return config.withCaches(
                List.of(
                        config.caches()
                                .getFirst()
                                .with(options.sizeBytes, options.sizeBytes / 2, program)));
    }

    /**
     * Gives the balancer the current backends and parameters. Unchanged backends keep their health.
     */
    void refresh() throws CommandException {
        String next = BalancerText.of(options, programs.parameters(), programs.backends());
        if (!next.equals(configuration)) {
            try {
                server.reload(withPolicy(next));
                configuration = next;
            } catch (ServerStartException e) {
                throw new CommandException(String.valueOf(e.getMessage()), e);
            }
        }
    }

    static ProxyConfig compile(String text) throws CommandException {
        LoadResult result =
                HaproxyConfig.load(
                        List.of(new ConfigSource("<generated>", text)),
                        Map.of(),
                        new DiskFiles(Path.of("").toAbsolutePath()),
                        LoadOptions.forHost("localhost"));
        ProxyConfig config = result.config();
        if (config == null) {
            throw new CommandException(
                    result.diagnostics().stream()
                            .filter(found -> found.severity() == Severity.ERROR)
                            .map(Diagnostic::render)
                            .collect(Collectors.joining("\n")));
        }
        return config;
    }

    boolean isHealthy(Backend backend) {
        ProxyFacts facts = server.engine().proxies().backend(backend.route());
        return facts != null && facts.usableServers() > 0;
    }

    /**
     * Overrides the health of a backend.
     *
     * @param state {@code sick}, {@code healthy}, or {@code probe} to end the override
     */
    void setHealth(Backend backend, String state) {
        for (String name : BalancerText.servers(backend.spec())) {
            String target = backend.route() + "/" + name;
            server.command(
                    "set server "
                            + target
                            + " state "
                            + (state.equals("sick") ? "maint" : "ready"));
            if (backend.spec().probe() != null) {
                server.command(
                        (state.equals("healthy") ? "disable" : "enable") + " health " + target);
            }
            if (state.equals("healthy")) {
                server.command("set server " + target + " health up");
            }
        }
    }

    Store store() {
        return ((ConfiguredCaches) server.engine().proxies().caches())
                .sections()
                .getFirst()
                .store();
    }

    ProxyServer server() {
        return server;
    }
}
