package io.aplomb.cache.varnishd;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection of {@code -M}, which is opened again whenever it ends. */
final class ManagementDialer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementDialer.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int CONNECT_TIMEOUT_MS = 10_000;

    private final Thread thread;

    ManagementDialer(InetSocketAddress address, ManagementProtocol protocol) {
        thread = Thread.ofVirtual().name("management").start(() -> dial(address, protocol));
    }

    private static void dial(InetSocketAddress address, ManagementProtocol protocol) {
        try {
            while (true) {
                try (Socket socket = new Socket()) {
                    socket.connect(address, CONNECT_TIMEOUT_MS);
                    protocol.serve(socket);
                } catch (IOException e) {
                    LOG.debug("cannot connect to {}", address, e);
                }
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
