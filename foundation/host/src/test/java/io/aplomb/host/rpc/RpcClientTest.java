package io.aplomb.host.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.control.BufferingCaller;
import io.aplomb.host.rpc.CallFailedException.Code;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RpcClientTest {
    private static final Operation<String, String> ECHO =
            new Operation<>("echo", String.class, String.class);

    @TempDir private Path directory;

    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final Operations echo =
            new Operations()
                    .on(
                            ECHO,
                            text -> {
                                handled.add(text);
                                if (text.equals("disconnect")) {
                                    Thread.currentThread()
                                            .interrupt(); // closes the channel instead of answering
                                }
                                return text;
                            });

    private Path socket() {
        return directory.resolve("socket");
    }

    @Test
    void interactiveCall_reportsProgress_andAsksItsCaller() throws IOException {
        Operations operations =
                new Operations()
                        .onInteractive(
                                ECHO,
                                (text, caller) -> {
                                    caller.err()
                                            .println(
                                                    "working for "
                                                            + caller.request()
                                                                    .environment("USER", ""));
                                    assertThatThrownBy(() -> caller.readFile("-"))
                                            .hasMessageContaining("not available");
                                    return caller.ask("Proceed? ", false).orElse(text);
                                });
        BufferingCaller caller = BufferingCaller.of(Map.of("USER", "anna"));
        try (AdminServer _ = AdminServer.open(socket(), operations)) {
            assertThat(RpcClient.interactive(socket(), caller).call(ECHO, "no answer"))
                    .isEqualTo("no answer");
        }
        assertThat(caller.errors()).isEqualTo("working for anna\n");
        assertThatThrownBy(() -> operations.local().call("n1", ECHO, ""))
                .hasFieldOrPropertyWithValue("code", Code.UNSUPPORTED);
    }

    @Test
    void interactiveCall_whoseClientEnds_isInterrupted() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        Operations operations =
                new Operations()
                        .onInteractive(
                                ECHO,
                                (text, _) -> {
                                    try {
                                        started.countDown();
                                        new CountDownLatch(1).await();
                                        return text;
                                    } finally {
                                        ended.countDown();
                                    }
                                });
        try (AdminServer _ = AdminServer.open(socket(), operations)) {
            RpcClient client = RpcClient.interactive(socket(), BufferingCaller.of(Map.of()));
            Thread caller =
                    Thread.startVirtualThread(new FutureTask<>(() -> client.call(ECHO, "")));
            started.await();
            caller.interrupt();
            ended.await();
        }
    }

    @Test
    void pooledCall_survivesARestart_andIsNeverSentTwice() throws IOException {
        RpcClient client = RpcClient.pooled(socket());
        try (AdminServer _ = AdminServer.open(socket(), echo)) {
            client.call(ECHO, "first");
            assertThatThrownBy(() -> client.call(ECHO, "disconnect"))
                    .isInstanceOf(IOException.class);
            client.call(ECHO, "second");
        }
        assertThatThrownBy(() -> client.call(ECHO, "lost"))
                .isInstanceOf(AdminClient.NotListeningException.class);
        try (AdminServer _ = AdminServer.open(socket(), echo)) {
            client.call(ECHO, "third");
        }
        assertThat(handled).containsExactly("first", "disconnect", "second", "third");
    }

    @Test
    void pooledCall_toAServerThatAnswersOncePerConnection_succeeds() throws Exception {
        RpcClient client = RpcClient.pooled(socket());
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket()));
            FutureTask<String> calls =
                    new FutureTask<>(() -> client.call(ECHO, "a") + client.call(ECHO, "b"));
            Thread.startVirtualThread(calls);
            for (int i = 0; i < 2; i++) {
                try (SocketChannel peer = server.accept()) {
                    Frame call = Objects.requireNonNull(Frame.read(Channels.newInputStream(peer)));
                    echo.answer(call, List.of()).frame().write(Channels.newOutputStream(peer));
                }
            }
            assertThat(calls.get()).isEqualTo("ab");
        }
    }

    @Test
    void pool_closesAConnectionThatStaysIdle() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        new ConnectionPool<String, Closeable>(_ -> closed::countDown, 1, Duration.ofMillis(1))
                .use("n1", _ -> "");
        closed.await();
    }
}
