package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.balancer.transport.VirtualChannel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;

/**
 * The records of one request on a {@link SharedConnection}, in the guise of a connection of its
 * own. On the socket's loop.
 */
final class RequestChannel extends VirtualChannel {

    private final SharedConnection connection;

    private final int number;

    private boolean begun;
    private boolean waits = true;

    RequestChannel(SharedConnection connection, Channel socket, int number) {
        super(socket);
        this.connection = connection;

        this.number = number;
    }

    /** The request id of its records. */
    int number() {
        return number;
    }

    /** Whether the application has heard of it. */
    boolean hasBegun() {
        return begun;
    }

    /** Before a close: the next flush passes everything on, even if the socket is full. */
    void stopWaiting() {
        waits = false;
    }

    /** All or nothing: a flush ends with a whole record, a buffer need not. */
    @Override
    protected void doWrite(ChannelOutboundBuffer written) {
        Channel socket = parent();
        if (waits && !socket.isWritable()) {
            return;
        }
        begun = true;
        CompositeByteBuf records = alloc().compositeBuffer(Integer.MAX_VALUE);
        while (written.current() instanceof ByteBuf bytes) {
            records.addComponent(true, bytes.retain());
            written.remove();
        }
        ChannelFuture _ = socket.writeAndFlush(records, socket.voidPromise());
        if (!written.isEmpty()) {
            // Added while the socket was flushed, when Netty lets no second flush in.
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
