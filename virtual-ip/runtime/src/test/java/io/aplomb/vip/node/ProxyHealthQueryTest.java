package io.aplomb.vip.node;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProxyHealthQueryTest {
    private static final long TIMEOUT_NS = SECONDS.toNanos(60);
    private static final int COMMAND_BYTES = "show health\n".length();

    @TempDir private Path directory;

    @Test
    void proxyThatIsUp() throws Exception {
        ProxyHealthQuery.Result answer = queryServer("Status: up\nLoops: 2/2\nListeners: 1/1\n\n");
        assertThat(answer.isUp()).isTrue();
        assertThat(answer.text()).isEqualTo("Status: up,Loops: 2/2,Listeners: 1/1");
    }

    @Test
    void proxyThatSaysItIsDown() throws Exception {
        assertThat(queryServer("Status: down\nLoops: 1/2\nListeners: 1/1\n\n").isUp()).isFalse();
    }

    @Test
    void otherServer_isDown() throws Exception {
        assertThat(queryServer("Unknown command.\n").isUp()).isFalse();
    }

    @Test
    void proxyThatNeverAnswers_isNotWaitedForLonger() throws Exception {
        Path socket = directory.resolve("s");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            ProxyHealthQuery.Result answer =
                    new ProxyHealthQuery(socket).run(MILLISECONDS.toNanos(50));
            assertThat(answer.isUp()).isFalse();
            assertThat(answer.text()).isEqualTo("no answer in time");
        }
    }

    @Test
    void missingSocket_isDown() {
        assertThat(new ProxyHealthQuery(directory.resolve("s")).run(TIMEOUT_NS).isUp()).isFalse();
    }

    private ProxyHealthQuery.Result queryServer(String reply) throws Exception {
        Path socket = directory.resolve("s");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            CompletableFuture<ProxyHealthQuery.Result> answer =
                    CompletableFuture.supplyAsync(
                            () -> new ProxyHealthQuery(socket).run(TIMEOUT_NS));
            try (SocketChannel client = server.accept()) {
                ByteBuffer query = ByteBuffer.allocate(COMMAND_BYTES);
                while (query.hasRemaining()) {
                    assertThat(client.read(query)).isPositive();
                }
                assertThat(new String(query.array(), StandardCharsets.US_ASCII))
                        .isEqualTo("show health\n");
                assertThat(client.write(StandardCharsets.UTF_8.encode(reply))).isPositive();
            }
            return answer.get(60, SECONDS);
        }
    }
}
