package io.aplomb.console.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;

/** Tests the deadlines of connections. */
final class ConnectionsTest {
    @Test
    void connection_isClosedOnlyWhenItsDeadlinePasses() throws Exception {
        try (Connections connections = new Connections();
                ServerSocketChannel listener =
                        ServerSocketChannel.open()
                                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel client = SocketChannel.open(listener.getLocalAddress());
                SocketChannel accepted = listener.accept()) {
            long beforeNs = System.nanoTime();
            long muchLaterNs = beforeNs + 100 * Connections.IDLE_TIMEOUT.toNanos();
            connections.add(accepted);
            var connection =
                    connections
                            .find(listener.getLocalAddress(), client.getLocalAddress())
                            .orElseThrow();

            connections.closeOverdue(beforeNs);
            connection.clearDeadline();
            connections.closeOverdue(muchLaterNs);
            assertThat(accepted.isOpen()).isTrue();

            connection.closeAfter(Connections.IDLE_TIMEOUT);
            connections.closeOverdue(muchLaterNs);
            assertThat(accepted.isOpen()).isFalse();
        }
    }
}
