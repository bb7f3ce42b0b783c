package io.aplomb.vip.cli;

import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owner-only unix socket through which {@code aplomb vrrp --show} queries the running process. The
 * client sends one line with the report type and reads the response until the socket closes.
 * Clients are served one at a time, and slow ones are disconnected.
 */
final class ReportSocket implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.vrrp");

    private static final int REQUEST_BYTES = 64;
    private static final int BACKLOG = 16;
    private static final long TIMEOUT_S = 5;

    private final Path path;
    private final ServerSocketChannel listener;
    private final VrrpReports reports;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("report-clock").factory());

    private ReportSocket(Path path, ServerSocketChannel listener, VrrpReports reports) {
        this.path = path;
        this.listener = listener;
        this.reports = reports;
    }

    /**
     * Opens the socket and starts serving.
     *
     * @throws IOException if it cannot be bound or another process is listening on it
     */
    static ReportSocket open(Path path, VrrpReports reports) throws IOException {
        if (Files.exists(path)) {
            removeLeftover(path);
        }
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            listener.bind(UnixDomainSocketAddress.of(path), BACKLOG);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        ReportSocket socket = new ReportSocket(path, listener, reports);
        Thread.ofVirtual().name("report-socket").start(socket::serve);
        return socket;
    }

    /** Removes a socket left by a killed process, which is recognized by refusing connections. */
    private static void removeLeftover(Path path) throws IOException {
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            throw new IOException(path + ": another process is listening there; see --socket");
        } catch (java.net.ConnectException e) {
            Files.delete(path);
        }
    }

    private void serve() {
        while (listener.isOpen()) {
            try (SocketChannel client = listener.accept()) {
                ScheduledFuture<?> timeout =
                        timer.schedule(() -> close(client), TIMEOUT_S, TimeUnit.SECONDS);
                respond(client);
                timeout.cancel(false);
            } catch (ClosedChannelException e) {
                LOG.debug("a status request was aborted");
            } catch (IOException failure) {
                LOG.warn("{}: {}", path, failure.getMessage());
            }
        }
    }

    private void respond(SocketChannel client) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES);
        while (request.hasRemaining() && !endsLine(request)) {
            if (client.read(request) < 0) {
                break;
            }
        }
        String kind =
                new String(request.array(), 0, request.position(), StandardCharsets.UTF_8).strip();
        ByteBuffer response = StandardCharsets.UTF_8.encode(reports.text(kind));
        while (response.hasRemaining()) {
            client.write(response);
        }
    }

    private static boolean endsLine(ByteBuffer request) {
        return request.position() > 0 && request.get(request.position() - 1) == '\n';
    }

    private static void close(SocketChannel client) {
        try {
            client.close();
        } catch (IOException e) {
            LOG.debug("cannot close a client connection: {}", e.getMessage());
        }
    }

    /** Requests a report from the process that listens on the socket. */
    static String query(Path path, String kind) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            ByteBuffer request = StandardCharsets.UTF_8.encode(kind + "\n");
            while (request.hasRemaining()) {
                channel.write(request);
            }
            return new String(
                    Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        timer.shutdownNow();
        Files.deleteIfExists(path);
    }
}
