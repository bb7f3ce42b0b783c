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
 * Gives the JDK's HTTP client, which takes no resolver, that of {@code httpclient.resolvers.*}: for
 * each host it is sent to a CONNECT proxy on the loopback address that leads to this host and
 * nowhere else. TLS stays end to end. Lives for one order.
 */
final class ResolvingTunnel extends ProxySelector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ResolvingTunnel.class);

    private static final int IDLE_MS = 60_000;
    private static final int MAX_HEAD_BYTES = 4_096;
    private static final int END_OF_HEAD = 0x0d0a0d0a;

    /**
     * acme4j leaves a connection open for each request; an order for a hundred names stays below
     * this.
     */
    private static final int MAX_TUNNELS = 1_024;

    private final HttpClientSettings settings;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore places = new Semaphore(MAX_TUNNELS);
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

    /** A virtual thread that is interrupted closes the socket it waits on. */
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
                places.acquire();
                Socket client = listener.accept();
                threads.execute(() -> serve(client, target));
            }
        } catch (IOException | InterruptedException | RejectedExecutionException closed) {
            // The order is over.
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
            places.release();
        }
    }

    private static void skipHead(InputStream in) throws IOException {
        int lastFour = 0;
        for (int count = 0; lastFour != END_OF_HEAD; count++) {
            int octet = in.read();
            if (octet < 0 || count == MAX_HEAD_BYTES) {
                throw new IOException("no request for a tunnel");
            }
            lastFour = lastFour << Byte.SIZE | octet;
        }
    }

    private static void relay(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // The HTTP client reports it if it still waits for something.
        }
    }
}
