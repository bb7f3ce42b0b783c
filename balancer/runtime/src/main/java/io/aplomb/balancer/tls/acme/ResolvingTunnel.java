package io.aplomb.balancer.tls.acme;

import io.aplomb.balancer.admin.httpclient.Connector;
import io.aplomb.balancer.model.HttpClientSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@code httpclient.resolvers.*} to the JDK's HTTP client, which does not accept a custom
 * resolver. For each host, the client is directed to a loopback CONNECT proxy that connects only to
 * that host. TLS remains end to end. An instance serves one order.
 */
final class ResolvingTunnel extends ProxySelector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ResolvingTunnel.class);

    private static final int IDLE_MS = 60_000;
    private static final int MAX_HEAD_BYTES = 4_096;
    private static final int END_OF_HEAD = 0x0d0a0d0a;

    /**
     * Tunnel limit. acme4j leaves one connection open per request; an order for a hundred names
     * stays below it.
     */
    private static final int MAX_TUNNELS = 1_024;

    private final HttpClientSettings settings;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore tunnelPermits = new Semaphore(MAX_TUNNELS);
    private final Map<String, Proxy> proxies = new ConcurrentHashMap<>();

    ResolvingTunnel(HttpClientSettings settings) {
        this.settings = settings;
    }

    @Override
    public List<Proxy> select(URI uri) {
        return List.of(proxies.computeIfAbsent(uri.getAuthority(), _ -> listen(uri)));
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        LOG.debug("no tunnel to {}", uri, failure);
    }

    /**
     * Closes all sockets: an interrupted virtual thread closes the socket on which it is blocked.
     */
    @Override
    public void close() {
        threads.shutdownNow();
    }

    private Proxy listen(URI target) {
        try {
            ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            threads.execute(() -> accept(listener, target));
            return new Proxy(Proxy.Type.HTTP, listener.getLocalSocketAddress());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void accept(ServerSocket listener, URI target) {
        try (listener) {
            while (true) {
                tunnelPermits.acquire();
                Socket client = listener.accept();
                threads.execute(() -> serve(client, target));
            }
        } catch (IOException | InterruptedException | RejectedExecutionException closed) {
            // The order has finished.
        }
    }

    private void serve(Socket client, URI target) {
        try (client;
                Socket server = new Connector(settings).connect(target)) {
            client.setSoTimeout(IDLE_MS);
            skipHead(client.getInputStream());
            client.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            threads.execute(() -> relay(server, client));
            relay(client, server);
        } catch (IOException | RejectedExecutionException failure) {
            LOG.warn("no connection to {}: {}", target.getAuthority(), failure.getMessage());
        } finally {
            tunnelPermits.release();
        }
    }

    private static void skipHead(InputStream in) throws IOException {
        int lastFour = 0;
        for (int count = 0; lastFour != END_OF_HEAD; count++) {
            int next = in.read();
            if (next < 0 || count == MAX_HEAD_BYTES) {
                throw new IOException("incomplete or oversized CONNECT request");
            }
            lastFour = lastFour << Byte.SIZE | next;
        }
    }

    private static void relay(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // The HTTP client reports the failure if it is still waiting for a response.
        }
    }
}
