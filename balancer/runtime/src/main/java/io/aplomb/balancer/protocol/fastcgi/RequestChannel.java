package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.balancer.netty.VirtualChannel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;

/**
 * Virtual channel that presents one request of a {@link SharedConnection} as a separate connection.
 * Confined to the socket's event loop.
 */
final class RequestChannel extends VirtualChannel {

    private final SharedConnection connection;

    private final int requestId;

    private boolean started;
    private boolean waitsForWritability = true;

    RequestChannel(SharedConnection connection, Channel socket, int requestId) {
        super(socket);
        this.connection = connection;

        this.requestId = requestId;
    }

    /** Returns the request id. */
    int requestId() {
        return requestId;
    }

    /** Returns whether any record has been sent to the application. */
    boolean hasStarted() {
        return started;
    }

    /**
     * Makes the next flush write everything even if the socket is not writable. Called before
     * closing.
     */
    void stopWaiting() {
        waitsForWritability = false;
    }

    /**
     * Writes all buffers or none, because only a flush is guaranteed to end on a record boundary.
     */
    @Override
    protected void doWrite(ChannelOutboundBuffer written) {
        Channel socket = parent();
        if (waitsForWritability && !socket.isWritable()) {
            return;
        }
        started = true;
        CompositeByteBuf records = alloc().compositeBuffer(Integer.MAX_VALUE);
        while (written.current() instanceof ByteBuf bytes) {
            records.addComponent(true, bytes.retain());
            written.remove();
        }
        ChannelFuture _ = socket.writeAndFlush(records, socket.voidPromise());
        if (!written.isEmpty()) {
            // More was queued during the socket's flush, when Netty ignores a nested flush.
            eventLoop().execute(this::flush);
        }
    }

    @Override
    protected void onPauseChanged() {
        connection.pause(isPaused());
    }

    @Override
    protected void onClosed() {
        if (isPaused()) {
            connection.pause(false);
        }
        connection.closed(this);
    }
}
