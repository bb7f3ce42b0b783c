package io.aplomb.balancer.engine;

import io.aplomb.api.event.EventSink;
import io.aplomb.balancer.haproxy.compile.FileResolver.Content;
import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.nginx.NginxFiles;
import io.aplomb.balancer.nginx.compile.NginxConfig;
import io.aplomb.balancer.transport.InheritedSockets;
import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.base.Bytes;
import io.aplomb.base.Clock;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Test fixture that runs a complete load balancer in this process, with a configuration given as
 * text.
 */
final class ServerUnderTest implements AutoCloseable {

    private static final String DEFAULTS =
            """
            defaults
                mode http
                timeout client 30s
                timeout server 30s
                timeout connect 10s
            """;

    private final ProxyServer server;

    private ServerUnderTest(ProxyServer server) {
        this.server = server;
    }

    /** Starts it with two loops. */
    static ServerUnderTest start(String config) throws ServerStartException {
        return start(load(config));
    }

    /** Starts it with one loop, so that all clients share one pool of server connections. */
    static ServerUnderTest onOneLoop(String config) throws ServerStartException {
        ServerOptions options = new ServerOptions(1, Transport.best(), "test", EventSink.NONE);
        return new ServerUnderTest(ProxyServer.start(load(config), options, MachineClock.INSTANCE));
    }

    /** Starts it with an nginx configuration. */
    static ServerUnderTest ofNginx(String config) throws ServerStartException {
        return start(
                loaded(
                        NginxConfig.load(
                                List.of(new ConfigSource("nginx.conf", config)),
                                new EveryFile(),
                                LoadOptions.forHost("test"))));
    }

    /** Starts it with the listening sockets of the process behind a runtime socket. */
    static ServerUnderTest takingOver(Path runtimeSocket, String config)
            throws ServerStartException, IOException {
        try (InheritedSockets inherited = SocketTransfer.fetch(runtimeSocket)) {
            return start(load(config), inherited);
        }
    }

    private static ServerUnderTest start(ProxyConfig config) throws ServerStartException {
        return start(config, InheritedSockets.none());
    }

    private static ServerUnderTest start(ProxyConfig config, InheritedSockets inherited)
            throws ServerStartException {
        ServerOptions options = new ServerOptions(2, Transport.best(), "test", EventSink.NONE);
        return new ServerUnderTest(
                ProxyServer.start(
                        config, options, MachineClock.INSTANCE, ProxyServer.Startup.of(inherited)));
    }

    void reload(String config) throws ServerStartException {
        server.reload(load(config));
    }

    ProxyServer server() {
        return server;
    }

    @Override
    public void close() {
        server.stop();
    }

    /** Returns a {@code global} section followed by the standard defaults. */
    static String global(String lines) {
        return "global\n    " + lines.strip().replace("\n", "\n    ") + "\n" + DEFAULTS;
    }

    /** Returns the path of a certificate in the test resources. */
    static String certificate(String name) {
        return ProjectDirectory.unquoted("src/test/resources/tls/" + name);
    }

    private static ProxyConfig load(String config) {
        String text = config.startsWith("global") ? config : DEFAULTS + config;
        LoadResult result =
                HaproxyConfig.load(
                        List.of(new ConfigSource("test.cfg", text)),
                        Map.of(),
                        new EveryFile(),
                        LoadOptions.forHost("test"));
        return loaded(result);
    }

    private static ProxyConfig loaded(LoadResult result) {
        ProxyConfig loaded = result.config();
        if (loaded == null) {
            throw new AssertionError(result.diagnostics().toString());
        }
        return loaded;
    }

    private enum MachineClock implements Clock {
        INSTANCE;

        @Override
        public long monotonicNs() {
            return System.nanoTime();
        }

        @Override
        public long wallMs() {
            return System.currentTimeMillis();
        }
    }

    /**
     * File resolver that reports every file as present, so that the failure occurs when the file is
     * used.
     */
    private static final class EveryFile implements NginxFiles {
        @Override
        public @Nullable String address(String host) {
            return host.equals("localhost") ? "127.0.0.1" : null;
        }

        @Override
        public List<String> matching(String pattern) {
            return List.of();
        }

        @Override
        public Kind kind(String path) {
            // Except for files whose names mark them as absent, and bundles, whose base name must
            // not exist.
            boolean absent = path.matches("/nowhere.*|.*/absent");
            return absent || Files.exists(Path.of(path + ".rsa")) ? Kind.ABSENT : Kind.FILE;
        }

        @Override
        public Content read(String path) {
            try {
                return new Content.Data(Bytes.of(Files.readAllBytes(Path.of(path))));
            } catch (IOException _) {
                return new Content.Data(Bytes.EMPTY);
            }
        }
    }
}
