package io.aplomb.databases.endpoint;

import io.aplomb.databases.model.Engine;
import io.aplomb.host.metrics.PrometheusWriter;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server that answers {@link RoleChecks}, one for each connection. Thread-safe.
 *
 * <p>When it has too many connections it closes the oldest, so that idle clients cannot keep a load
 * balancer's check out. The JDK's HTTP server refuses the newest, and has only global limits.
 */
public final class RoleEndpoint implements AutoCloseable {
    /** A check takes a millisecond, so even many load balancers have few connections at a time. */
    static final int MAX_CONNECTIONS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(RoleEndpoint.class);
    private static final int MAX_HEAD_BYTES = 8192;
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);

    /** Avoids a busy loop while the process has no free descriptor. */
    private static final Duration ACCEPT_PAUSE = Duration.ofMillis(100);

    private final ServerSocket listener;
    private final Engine engine;
    private final Supplier<NodeRole> role;
    private final Supplier<String> metrics;

    /** The open connections, oldest first. Guarded by this. */
    private final Set<Socket> clients = new LinkedHashSet<>();

    private RoleEndpoint(
            ServerSocket listener,
            Engine engine,
            Supplier<NodeRole> role,
            Supplier<String> metrics) {
        this.listener = listener;
        this.engine = engine;
        this.role = role;
        this.metrics = metrics;
    }

    /**
     * Starts the server.
     *
     * @param role called for each request; it must not block
     * @param metrics returns the page {@code /metrics}
     * @throws IOException if the address cannot be bound
     */
    public static RoleEndpoint open(
            InetSocketAddress address,
            Engine engine,
            Supplier<NodeRole> role,
            Supplier<String> metrics)
            throws IOException {
        ServerSocket listener =
                new ServerSocket(address.getPort(), 2 * MAX_CONNECTIONS, address.getAddress());
        RoleEndpoint endpoint = new RoleEndpoint(listener, engine, role, metrics);
        Thread.ofVirtual().name("db-role-endpoint").start(endpoint::accept);
        return endpoint;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                admit(client);
                Thread.startVirtualThread(() -> serve(client));
            } catch (IOException failed) {
                LOG.debug("cannot accept a health check: {}", failed.getMessage());
                LockSupport.parkNanos(ACCEPT_PAUSE.toNanos());
            }
        }
    }

    private synchronized void admit(Socket client) {
        if (clients.size() >= MAX_CONNECTIONS) {
            release(clients.iterator().next());
        }
        clients.add(client);
    }

    private synchronized void release(Socket client) {
        clients.remove(client);
        close(client);
    }

    private void serve(Socket client) {
        try {
            String requestLine = readHead(client).lines().findFirst().orElse("");
            String response =
                    requestLine.startsWith("GET /metrics ")
                            ? RoleChecks.response(
                                    "200 OK\r\nContent-Type: " + PrometheusWriter.CONTENT_TYPE,
                                    metrics.get())
                            : RoleChecks.respond(requestLine, engine, role.get());
            client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException failed) {
            LOG.debug("a health check was aborted: {}", failed.getMessage());
        } finally {
            release(client);
        }
    }

    /** Reads up to the empty line, because closing with unread input would reset the connection. */
    private static String readHead(Socket client) throws IOException {
        long deadlineNs = System.nanoTime() + REQUEST_LIMIT.toNanos();
        byte[] buffer = new byte[MAX_HEAD_BYTES];
        int length = 0;
        String head = "";
        while (!head.contains("\n\r\n") && !head.contains("\n\n")) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
            if (leftMs <= 0 || length == buffer.length) {
                throw new IOException("the request is too slow or too long");
            }
            client.setSoTimeout((int) leftMs);
            int count = client.getInputStream().read(buffer, length, buffer.length - length);
            if (count < 0) {
                throw new IOException("the request is incomplete");
            }
            length += count;
            head = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
        }
        return head;
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException failed) {
            LOG.debug("cannot close a socket: {}", failed.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        close(listener);
        List.copyOf(clients).forEach(this::release);
    }
}
