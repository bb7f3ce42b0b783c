package io.aplomb.lab.machine;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** A Unix socket that appears when another one does, and leads to that. Thread-safe. */
final class SocketForwarder implements AutoCloseable {
    private static final int PAUSE_MS = 100;

    private final ServerSocketChannel listener;

    SocketForwarder(Path socket, Path target) throws IOException {
        Files.deleteIfExists(socket);
        this.listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        Thread.ofVirtual().start(() -> serve(socket, target));
    }

    private void serve(Path socket, Path target) {
        try (listener) {
            while (!Files.exists(target)) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                if (!listener.isOpen()) {
                    return;
                }
            }
            Files.createDirectories(Objects.requireNonNull(socket.getParent()));
            listener.bind(UnixDomainSocketAddress.of(socket));
            while (listener.isOpen()) {
                SocketChannel client = listener.accept();
                Thread.ofVirtual().start(() -> forward(client, target));
            }
        } catch (IOException | InterruptedException closed) {
            // The machine is off, and its clients are refused.
        }
    }

    private static void forward(SocketChannel client, Path target) {
        try (client;
                SocketChannel server = SocketChannel.open(UnixDomainSocketAddress.of(target))) {
            Thread.ofVirtual().start(() -> copy(client, server));
            copy(server, client);
        } catch (IOException refused) {
            // The client sees the end of its connection.
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        try {
            Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
            to.shutdownOutput();
        } catch (IOException broken) {
            // Both connections are closed when the server has ended its own.
        }
    }

    /**
     * Closes the listener. An interrupt would not do: the JDK can then lose a connection that it
     * has just accepted, whose client would wait forever.
     */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
