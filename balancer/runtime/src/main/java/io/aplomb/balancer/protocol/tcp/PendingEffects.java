package io.aplomb.balancer.protocol.tcp;

import io.aplomb.api.relay.Relay;
import io.aplomb.api.relay.RelayEffects;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.tls.RelayTls;
import io.aplomb.balancer.transport.Loop;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * The effects that a {@link Relay} has requested, until its session executes them. Confined to the
 * session's event loop.
 */
final class PendingEffects implements RelayEffects {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Loop loop;
    private final Stream stream;
    private @Nullable ByteBuf forClient;
    private @Nullable ByteBuf forServer;
    private long connectDelayMs = -1;
    private boolean closing;
    private boolean acceptingTls;
    private byte[] serverCertificateHash = new byte[0];

    PendingEffects(Loop loop, Stream stream) {
        this.loop = loop;
        this.stream = stream;
    }

    @Override
    public void toClient(ByteBuffer bytes) {
        forClient = append(forClient, bytes);
    }

    @Override
    public void toServer(ByteBuffer bytes) {
        forServer = append(forServer, bytes);
    }

    private @Nullable ByteBuf append(@Nullable ByteBuf output, ByteBuffer bytes) {
        if (!bytes.hasRemaining()) {
            return output;
        }
        return (output == null ? loop.sendBuffer(bytes.remaining()) : output).writeBytes(bytes);
    }

    @Override
    public void connect(long delayMs) {
        connectDelayMs = delayMs;
    }

    @Override
    public void acceptTls() {
        acceptingTls = true;
    }

    @Override
    public byte[] serverCertificateHash() {
        return serverCertificateHash;
    }

    void recordCertificate(TcpEnd server) {
        serverCertificateHash = RelayTls.certificateHash(server.channel());
    }

    @Override
    public void close() {
        closing = true;
    }

    @Override
    public void countMoved() {
        stream.countBackend(Counter.SESSIONS_MOVED);
    }

    @Override
    public void countClosed() {
        stream.countBackend(Counter.SESSIONS_CLOSED);
    }

    @Override
    public byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    boolean isClosing() {
        return closing;
    }

    /** Returns and forgets the delay before a new connection, or -1 if none was requested. */
    long takeConnectDelayMs() {
        long delayMs = connectDelayMs;
        connectDelayMs = -1;
        return delayMs;
    }

    /** Writes the collected output, or discards it for an end that is null. */
    void write(@Nullable TcpEnd client, @Nullable TcpEnd server) {
        ByteBuf requests = forServer;
        ByteBuf replies = forClient;
        forServer = null;
        forClient = null;
        stream.metrics().addFromClient(send(requests, server));
        stream.metrics().addToClient(send(replies, client));
        if (acceptingTls && client != null) {
            acceptingTls = false;
            client.context()
                    .flush()
                    .pipeline()
                    .addFirst(RelayTls.newHandler(client.channel().alloc()));
        }
    }

    private int send(@Nullable ByteBuf bytes, @Nullable TcpEnd end) {
        if (bytes == null) {
            return 0;
        }
        if (end == null) {
            bytes.release();
            return 0;
        }
        int count = bytes.readableBytes();
        end.output().write(bytes, loop.flushes());
        end.flush();
        return count;
    }
}
