package io.aplomb.host.metrics;

import io.aplomb.linux.TcpTable;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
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
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP server for health checks and metrics, which answers one request on each connection.
 * Thread-safe.
 *
 * <p>When it has too many connections it closes the oldest, so that idle clients cannot keep a load
 * balancer's check out. The JDK's HTTP server refuses the newest, and has only global limits.
 */
public final class StatusServer implements AutoCloseable {
    /** A request is short, so even many load balancers have few connections at a time. */
    public static final int MAX_CONNECTIONS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(StatusServer.class);
    private static final int MAX_HEAD_BYTES = 8192;
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);

    /** Avoids a busy loop while the process has no free descriptor. */
    private static final Duration ACCEPT_PAUSE = Duration.ofMillis(100);

    private final ServerSocket listener;
    private final UnaryOperator<String> responses;

    /** The open connections, oldest first. Guarded by this. */
    private final Set<Socket> clients = new LinkedHashSet<>();

    private StatusServer(ServerSocket listener, UnaryOperator<String> responses) {
        this.listener = listener;
        this.responses = responses;
    }

    /**
     * Starts the server.
     *
     * @param responses returns the complete response to a request line, on any thread
     * @throws IOException if the address cannot be bound
     */
    public static StatusServer open(InetSocketAddress address, UnaryOperator<String> responses)
            throws IOException {
        ServerSocket listener;
        try {
            listener =
                    new ServerSocket(address.getPort(), 2 * MAX_CONNECTIONS, address.getAddress());
        } catch (BindException refused) {
            throw new BindException(
                    refused.getMessage() + TcpTable.describeListener(address.getPort()));
        }
        StatusServer server = new StatusServer(listener, responses);
        Thread.ofVirtual().name("status-server").start(server::accept);
        return server;
    }

    /** Returns a complete response with a status, such as {@code 200 OK}, and a page of text. */
    public static String response(String status, String page) {
        return "HTTP/1.1 %s\r\nContent-Type: %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
                .formatted(
                        status,
                        PrometheusWriter.CONTENT_TYPE,
                        page.getBytes(StandardCharsets.UTF_8).length,
                        page);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                admit(client);
                Thread.startVirtualThread(() -> serve(client));
            } catch (IOException failed) {
                LOG.debug("cannot accept a request: {}", failed.getMessage());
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
            String response = responses.apply(requestLine);
            client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failed) {
            LOG.debug("a request was aborted: {}", failed.getMessage());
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
