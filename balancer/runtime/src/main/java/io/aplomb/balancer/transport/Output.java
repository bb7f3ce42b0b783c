package io.aplomb.balancer.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import io.netty.util.IllegalReferenceCountException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The output of one session's handler. On the channel's loop.
 *
 * <p>Most rounds have one small buffer for a connection, and the kernel takes it whole. Such a
 * buffer is held here and given to the socket at the end of the round, past Netty's pipeline and
 * queue. All else goes Netty's way: a second write, what the kernel leaves, an error, a pipeline
 * with another handler in front. So that nothing overtakes a held buffer, whatever else writes,
 * flushes or closes does it through {@link #context()}.
 */
public final class Output {

    private final ChannelHandlerContext context;
    private final Channel channel;

    /** Null where the channel is no TCP socket of epoll. */
    private final @Nullable Socket socket;

    private @Nullable ByteBuf held;

    /** Netty has got something that no flush was asked for yet. */
    private boolean unflushed;

    public Output(ChannelHandlerContext context) {
        this.context = context;
        this.channel = context.channel();
        this.socket = channel instanceof EpollSocketChannel tcp ? (Socket) tcp.fd() : null;
    }

    /** For its state and options; not to be written to. */
    public Channel channel() {
        return channel;
    }

    /** Whether the handler has left the pipeline. */
    public boolean isRemoved() {
        return context.isRemoved();
    }

    /** The handler's place in the pipeline, which now has all that was written. */
    public ChannelHandlerContext context() {
        ByteBuf bytes = held;
        if (bytes != null) {
            held = null;
            ChannelFuture _ = context.write(bytes, context.voidPromise());
        }
        return context;
    }

    /** Takes a message over. It is sent after {@link #flushSoon}, if not before. */
    public void write(Object message, Loop loop) {
        if (message instanceof ByteBuf bytes && mayHold(bytes)) {
            held = bytes;
            loop.round().flushes().add(this);
        } else {
            ChannelFuture _ = context().write(message, context.voidPromise());
            unflushed = true;
        }
    }

    private boolean mayHold(ByteBuf bytes) {
        return socket != null
                && held == null
                && !unflushed
                && bytes.readableBytes() <= SpareBuffers.SMALL_BYTES
                && bytes.hasMemoryAddress()
                && context.pipeline().firstContext() == context;
    }

    /** As {@link Loop#flushSoon}. */
    public void flushSoon(Loop loop) {
        if (unflushed) {
            unflushed = false;
            loop.flushSoon(context);
        }
    }

    /** Bytes that were written and still wait for the kernel or for flow control. */
    public long unsentBytes() {
        ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
        return (queue == null ? 0 : queue.totalPendingWriteBytes())
                + (held == null ? 0 : held.readableBytes());
    }

    /** The round is over. */
    void send() {
        ByteBuf bytes = held;
        if (bytes != null && socket != null && nothingWaits() && sendsAll(socket, bytes)) {
            held = null;
            bytes.release();
        } else {
            context().flush();
        }
    }

    private boolean nothingWaits() {
        ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
        return channel.isActive() && queue != null && queue.totalPendingWriteBytes() == 0;
    }

    private static boolean sendsAll(Socket socket, ByteBuf bytes) {
        try {
            bytes.skipBytes(
                    socket.sendAddress(
                            bytes.memoryAddress(), bytes.readerIndex(), bytes.writerIndex()));
            return !bytes.isReadable();
        } catch (IOException | IllegalReferenceCountException broken) {
            return false; // Netty's attempt fails too, and tells the handler
        }
    }
}
