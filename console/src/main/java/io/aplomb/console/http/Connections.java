package io.aplomb.console.http;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open connections, with a limit on their number and a deadline for each. Thread-safe.
 *
 * <p>A new connection is never refused, because strangers could then keep the administrator out. It
 * displaces the oldest connection that has not authenticated, of the address that has the most.
 */
final class Connections implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    /** Each browser opens up to six connections, and each console page keeps one open. */
    static final int MAX_CONNECTIONS = 512;

    /** The rest stays available to clients that have yet to authenticate. */
    private static final int MAX_AUTHENTICATED = 384;

    /** The time to complete the TLS handshake and a request head, or to stay idle. */
    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    private record Endpoints(SocketAddress local, SocketAddress remote) {}

    /** Oldest first. */
    private final Map<Endpoints, Connection> open = new LinkedHashMap<>();

    /** One client connection. */
    static final class Connection {
        private final SocketChannel channel;
        private final InetAddress client;
        private volatile boolean authenticated;
        private volatile long deadlineNs = System.nanoTime() + IDLE_TIMEOUT.toNanos();
        private volatile boolean hasDeadline = true;

        private Connection(SocketChannel channel, InetAddress client) {
            this.channel = channel;
            this.client = client;
        }

        InetAddress client() {
            return client;
        }

        void markAuthenticated() {
            authenticated = true;
        }

        /** Has the connection closed after this time, which also ends a blocked read or write. */
        void closeAfter(Duration timeout) {
            deadlineNs = System.nanoTime() + timeout.toNanos();
            hasDeadline = true;
        }

        void clearDeadline() {
            hasDeadline = false;
        }

        private void close() {
            try {
                channel.close();
            } catch (IOException failed) {
                LOG.debug("Cannot close the connection from {}.", client, failed);
            }
        }
    }

    /** Adds a connection that has just been accepted. */
    synchronized void add(SocketChannel channel) throws IOException {
        forgetClosed();
        if (open.size() >= MAX_CONNECTIONS) {
            nextToClose().close();
        }
        InetSocketAddress remote = (InetSocketAddress) channel.getRemoteAddress();
        open.put(
                new Endpoints(channel.getLocalAddress(), remote),
                new Connection(channel, remote.getAddress()));
    }

    private Connection nextToClose() {
        boolean authenticated =
                open.values().stream().filter(each -> each.authenticated).count()
                        > MAX_AUTHENTICATED;
        List<Connection> candidates =
                open.values().stream().filter(each -> each.authenticated == authenticated).toList();
        Map<InetAddress, Long> counts =
                candidates.stream().collect(groupingBy(Connection::client, counting()));
        // Of equal elements, max returns the first, which is the oldest.
        return Collections.max(
                candidates, Comparator.comparing(each -> counts.getOrDefault(each.client, 0L)));
    }

    /** Returns a connection; empty if it has been closed. */
    synchronized Optional<Connection> find(SocketAddress local, SocketAddress remote) {
        return Optional.ofNullable(open.get(new Endpoints(local, remote)));
    }

    /** Closes the connections whose deadline has passed. */
    synchronized void closeOverdue(long nowNs) {
        open.values().stream()
                .filter(each -> each.hasDeadline && nowNs - each.deadlineNs > 0)
                .forEach(Connection::close);
        forgetClosed();
    }

    private void forgetClosed() {
        open.values().removeIf(each -> !each.channel.isOpen());
    }

    @Override
    public synchronized void close() {
        open.values().forEach(Connection::close);
        open.clear();
    }
}
