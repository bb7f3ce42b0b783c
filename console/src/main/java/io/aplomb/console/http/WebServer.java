package io.aplomb.console.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wrapper around the JDK's HTTP server that adds limits and uses one virtual thread per request.
 * Thread-safe.
 *
 * <p>The JDK reads its limits from system properties once per process, when the server class is
 * loaded. A process that serves the console must therefore not set others earlier. In particular,
 * {@code sun.net.httpserver.maxRspTime} would terminate event streams.
 */
public final class WebServer implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);

    private static final int BACKLOG = 64;

    /** Each browser opens up to six connections, and each console page keeps one open. */
    private static final int MAX_CONNECTIONS = 512;

    private static final int MAX_HEAD_BYTES = 32 * 1024;
    private static final int MAX_FIELDS = 100;

    /** Covers the whole request, including a configuration sent over a slow link. */
    private static final int REQUEST_LIMIT_S = 60;

    private static final int IDLE_LIMIT_S = 60;

    /** Limit for one write; a client that reads nothing for this long is considered gone. */
    private static final long WRITE_LIMIT_MS = 20_000;

    /**
     * Time for requests in progress to finish on shutdown; service managers wait longer than this.
     */
    private static final int GRACE_S = 10;

    private static final int NO_BODY = -1;
    private static final int CHUNKED = 0;

    private final HttpServer server;

    /** One permit per request in progress. Fair, so that shutdown can acquire all permits. */
    private final Semaphore permits = new Semaphore(MAX_CONNECTIONS, true);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final WriteDeadline deadline = new WriteDeadline(WRITE_LIMIT_MS);
    private final Handler handler;
    private final boolean encrypted;

    /** Handles requests, each on its own thread. */
    @FunctionalInterface
    public interface Handler {
        /** Returns the response. Must not throw: errors are responses too. */
        Reply handle(Request request);
    }

    private WebServer(HttpServer server, boolean encrypted, Handler handler) {
        this.server = server;
        this.encrypted = encrypted;
        this.handler = handler;
    }

    /** Starts the server, with TLS if a context is given. */
    public static WebServer open(
            InetSocketAddress address, Optional<SSLContext> tls, Handler handler)
            throws IOException {
        limit("jdk.httpserver.maxConnections", MAX_CONNECTIONS);
        limit("sun.net.httpserver.maxIdleConnections", MAX_CONNECTIONS);
        limit("sun.net.httpserver.maxReqHeaderSize", MAX_HEAD_BYTES);
        limit("sun.net.httpserver.maxReqHeaders", MAX_FIELDS);
        limit("sun.net.httpserver.maxReqTime", REQUEST_LIMIT_S);
        limit("sun.net.httpserver.idleInterval", IDLE_LIMIT_S);
        System.setProperty("sun.net.httpserver.nodelay", "true");
        HttpServer server;
        if (tls.isPresent()) {
            HttpsServer https = HttpsServer.create(address, BACKLOG);
            https.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
            server = https;
        } else {
            server = HttpServer.create(address, BACKLOG);
        }
        WebServer web = new WebServer(server, tls.isPresent(), handler);
        server.setExecutor(web.threads);
        server.createContext("/", web::serve);
        server.start();
        return web;
    }

    private static void limit(String name, int value) {
        System.setProperty(name, Integer.toString(value));
    }

    /** Returns the listening address, with the actual port if 0 was requested. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try {
            permits.acquire();
        } catch (InterruptedException closed) {
            throw new IOException("the console is shutting down", closed);
        }
        try {
            handle(exchange);
        } finally {
            permits.release();
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        Request request =
                new Request(
                        exchange.getRequestMethod(),
                        exchange.getRequestURI().getRawPath(),
                        Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse(""),
                        exchange.getRequestHeaders(),
                        exchange.getRemoteAddress().getAddress(),
                        encrypted,
                        exchange.getRequestBody());
        Reply reply = handler.handle(request);
        reply.fields().forEach(exchange.getResponseHeaders()::set);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        switch (reply) {
            case Reply.Buffered whole -> deadline.run(() -> send(exchange, whole, head));
            case Reply.Stream stream -> stream(exchange, stream, head);
        }
    }

    private static void send(HttpExchange exchange, Reply.Buffered reply, boolean head)
            throws IOException {
        if (head) {
            exchange.getResponseHeaders()
                    .set("Content-Length", Integer.toString(reply.body().length));
        }
        boolean bodiless = head || reply.body().length == 0;
        exchange.sendResponseHeaders(reply.status(), bodiless ? NO_BODY : reply.body().length);
        if (!bodiless) {
            exchange.getResponseBody().write(reply.body());
        }
        exchange.close();
    }

    private void stream(HttpExchange exchange, Reply.Stream reply, boolean head)
            throws IOException {
        if (head) {
            deadline.run(() -> exchange.sendResponseHeaders(reply.status(), NO_BODY));
            return;
        }
        deadline.run(() -> exchange.sendResponseHeaders(reply.status(), CHUNKED));
        try {
            reply.source().writeTo(bytes -> deadline.run(() -> write(exchange, bytes)));
            deadline.run(exchange::close);
        } catch (InterruptedException stopped) {
            // The exception makes the JDK's server close the connection without writing any more
            // to a client that does not read.
            throw new IOException("the stream was ended", stopped);
        } catch (IOException gone) {
            LOG.debug("Viewer {} disconnected: {}", exchange.getRemoteAddress(), gone.getMessage());
            throw gone;
        }
    }

    private static void write(HttpExchange exchange, byte[] bytes) throws IOException {
        exchange.getResponseBody().write(bytes);
        exchange.getResponseBody().flush();
    }

    /**
     * Stops accepting requests, waits a few seconds for those in progress, then closes all
     * connections. The JDK's own graceful stop is not used because it keeps waiting for clients
     * that have disconnected.
     */
    @Override
    public void close() {
        try {
            if (!permits.tryAcquire(MAX_CONNECTIONS, GRACE_S, TimeUnit.SECONDS)) {
                LOG.warn(
                        "The console is shutting down and abandons {} requests in progress.",
                        MAX_CONNECTIONS - permits.availablePermits());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        var _ = threads.shutdownNow();
        server.stop(0);
        deadline.close();
    }
}
