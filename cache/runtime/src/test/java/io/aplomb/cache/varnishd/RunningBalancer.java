package io.aplomb.cache.varnishd;

import static java.util.Objects.requireNonNull;

import io.aplomb.api.event.EventSink;
import io.aplomb.balancer.engine.ProxyServer;
import io.aplomb.balancer.engine.ServerOptions;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.nginx.compile.NginxConfig;
import io.aplomb.balancer.service.DiskFiles;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.host.time.SystemClock;
import java.nio.file.Path;
import java.util.List;

/** A balancer in this process, and a client of its port. */
final class RunningBalancer extends CacheUnderTest implements AutoCloseable {
    private final ProxyServer server;

    /** Starts a haproxy.cfg or an nginx.conf, in which $PORT stands for the port. */
    RunningBalancer(String text) throws Exception {
        String filled = text.replace("$PORT", Integer.toString(port));
        server =
                ProxyServer.start(
                        text.contains("events {")
                                ? nginx(filled)
                                : CacheService.compile(
                                        "defaults\n mode http\n retries 0\n timeout connect 1m\n timeout client 1m\n timeout server 1m\n"
                                                + filled),
                        new ServerOptions(1, Transport.best(), "test", EventSink.NONE),
                        SystemClock.INSTANCE);
    }

    private static ProxyConfig nginx(String text) {
        LoadResult result =
                NginxConfig.load(
                        List.of(new ConfigSource("nginx.conf", text)),
                        new DiskFiles(Path.of("").toAbsolutePath()),
                        LoadOptions.forHost("test"));
        return requireNonNull(result.config(), result.diagnostics()::toString);
    }

    /** Runs a subcommand of {@code aplomb cache}. */
    String admin(String... arguments) {
        return server.engine().proxies().caches().command(List.of(arguments)).orElseThrow().text();
    }

    @Override
    public void close() {
        server.stop();
        try {
            server.awaitEnd();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
