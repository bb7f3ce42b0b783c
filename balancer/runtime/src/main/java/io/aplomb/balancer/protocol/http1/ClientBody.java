package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.stream.Stream;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** A client's request body, read by the cache instead of being forwarded to a server. */
final class ClientBody implements BodySource {
    private final Exchange exchange;
    private final long lengthBytes;
    private @Nullable Runnable reader;
    private boolean closed;

    ClientBody(Exchange exchange) {
        this.exchange = exchange;
        this.lengthBytes = exchange.stream().requestBuffer().contentLength();
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        if (closed) {
            return null;
        }
        ClientConnection client = exchange.client();
        Stream stream = exchange.stream();
        ByteBuf piece = exchange.upload().read(client);
        if (piece != null || state() != State.OPEN) {
            client.disarm();
        } else {
            reader = onReadable;
            BodyWait.inviteBody(client, stream.requestBuffer(), stream.metrics());
            client.arm(stream.frontendConfig().timeouts().clientMs());
        }
        return piece;
    }

    @Override
    public State state() {
        RequestUpload upload = exchange.upload();
        if (closed || upload.isRefused() || upload.isTruncated(exchange.client())) {
            return State.FAILED;
        }
        return upload.isFinished() ? State.ENDED : State.OPEN;
    }

    /** Calls the reader if it is waiting. */
    void wakeReader() {
        Runnable waiting = reader;
        reader = null;
        if (waiting != null) {
            waiting.run();
        }
    }

    /** Fails the body when its exchange ends, and tells the reader in a later task. */
    void abort() {
        closed = true;
        if (reader != null) {
            exchange.session().loop().execute(this::wakeReader);
        }
    }

    @Override
    public void close() {
        closed = true;
        reader = null;
    }
}
