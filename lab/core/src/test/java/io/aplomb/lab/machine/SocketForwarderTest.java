package io.aplomb.lab.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SocketForwarderTest {
    private static final int ATTEMPTS = 1_000;

    @Test
    @Timeout(120)
    void close_whileAClientConnects_endsItsConnection(@TempDir Path directory) throws Exception {
        Path target = Files.createFile(directory.resolve("target"));
        for (int i = 0; i < ATTEMPTS; i++) {
            Path socket = directory.resolve("socket" + i);
            SocketForwarder forwarder = new SocketForwarder(socket, target);
            Polling.await("the forwarder listens", 1, () -> accepts(socket), () -> "");
            try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
                forwarder.close();

                assertThat(hasEnded(client)).isTrue();
            }
        }
    }

    private static boolean accepts(Path socket) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static boolean hasEnded(SocketChannel client) {
        try {
            return client.read(ByteBuffer.allocate(1)) < 0;
        } catch (IOException reset) {
            return !Thread.currentThread().isInterrupted();
        }
    }
}
