package io.aplomb.vip.node;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Health query to the local {@code aplomb proxy}: {@code show health} on its runtime socket ({@code
 * stats socket}). The kernel accepts connections even for a stopped or hung proxy, so one deadline
 * covers all steps. Thread-safe.
 */
record ProxyHealthQuery(Path socket) {

    private static final String COMMAND = "show health\n";
    private static final String UP = "Status: up\n";
    private static final int RESPONSE_BYTES = 1024;

    /** Result of the query. */
    record Result(boolean isUp, String text) {}

    /**
     * Runs the query.
     *
     * @param limitNs total time limit, after which the proxy counts as down
     */
    Result run(long limitNs) {
        long deadlineNs = System.nanoTime() + limitNs;
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
                Selector selector = Selector.open()) {
            channel.configureBlocking(false);
            SelectionKey key = channel.register(selector, SelectionKey.OP_CONNECT);
            if (!channel.connect(UnixDomainSocketAddress.of(socket))) {
                await(selector, deadlineNs);
                channel.finishConnect();
            }
            // A line this short always fits into an empty socket buffer.
            channel.write(StandardCharsets.US_ASCII.encode(COMMAND));
            key.interestOps(SelectionKey.OP_READ);
            ByteBuffer response = ByteBuffer.allocate(RESPONSE_BYTES);
            boolean open = true;
            while (open && response.hasRemaining()) {
                await(selector, deadlineNs);
                open = channel.read(response) >= 0;
            }
            String text =
                    new String(response.array(), 0, response.position(), StandardCharsets.UTF_8);
            return new Result(text.startsWith(UP), text.strip().replace('\n', ','));
        } catch (IOException failure) {
            return new Result(false, String.valueOf(failure.getMessage()));
        }
    }

    private static void await(Selector selector, long deadlineNs) throws IOException {
        long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
        if (leftMs <= 0 || selector.select(leftMs) == 0) {
            throw new IOException("no answer in time");
        }
        selector.selectedKeys().clear();
    }
}
