package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the daemon distinguishes its own delays from those of the watchdog. */
class MessageChannelTest {

    @Test
    void delayedReadingThread_leavesUnreadInput_andAnIdleOneDoesNot(@TempDir Path directory)
            throws Exception {
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(directory.resolve("s"));
        WatchdogProto.Command mark = WatchdogProto.Command.newBuilder().setMark(1).build();
        Semaphore received = new Semaphore(0);
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        try (ServerSocketChannel server =
                        ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
                MessageChannel channel = new MessageChannel(SocketChannel.open(address));
                SocketChannel peer = server.accept()) {
            channel.start(
                    Thread.ofPlatform().daemon().factory(),
                    WatchdogProto.Command.parser(),
                    _ -> {
                        received.release();
                        resumed.join();
                    },
                    () -> {});
            mark.writeDelimitedTo(Channels.newOutputStream(peer));
            assertThat(received.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

            mark.writeDelimitedTo(Channels.newOutputStream(peer));

            assertThat(channel.hasUnreadInput()).isTrue();
            resumed.complete(null);
            assertThat(received.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
            assertThat(channel.hasUnreadInput()).isFalse();
        }
    }
}
