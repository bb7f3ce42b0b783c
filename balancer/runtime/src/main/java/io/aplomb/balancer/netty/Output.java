package io.aplomb.balancer.netty;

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
 * Output of one session's handler, with a fast path for small writes. Confined to the channel's
 * event loop.
 *
 * <p>Most rounds produce one small buffer per connection, which the kernel accepts whole. That
 * buffer is held here and written directly to the socket at the end of the round, bypassing Netty's
 * pipeline and queue. Everything else goes through Netty: a second write, the rest of a partial
 * write, errors, and pipelines with another handler in front. To preserve ordering, any other
 * write, flush or close must use {@link #context()}.
 */
public final class Output {

    private final ChannelHandlerContext context;
    private final Channel channel;

    /** Null unless the channel is an epoll TCP socket and {@link FastPath} is enabled. */
    private final @Nullable Socket socket;

    private @Nullable ByteBuf held;

    /** Whether data was written to Netty without a flush being scheduled. */
    private boolean unflushed;

    public Output(ChannelHandlerContext context) {
        this.context = context;
        this.channel = context.channel();
        this.socket =
                FastPath.ENABLED && channel instanceof EpollSocketChannel tcp
                        ? (Socket) tcp.fd()
                        : null;
    }

    /** Returns the channel, for its state and options. Do not write to it. */
    public Channel channel() {
        return channel;
    }

    /** Returns whether the handler has been removed from the pipeline. */
    public boolean isRemoved() {
        return context.isRemoved();
    }

    /** Returns the handler's context, after writing any held buffer to it. */
    public ChannelHandlerContext context() {
        ByteBuf bytes = held;
        if (bytes != null) {
            held = null;
            ChannelFuture _ = context.write(bytes, context.voidPromise());
        }
        return context;
    }

    /**
     * Writes a message and takes ownership of it. It is sent after {@link #flushSoon} at the
     * latest.
     *
     * @param flushes the queue of the channel's loop
     */
    public void write(Object message, FlushQueue flushes) {
        if (message instanceof ByteBuf bytes && mayHold(bytes)) {
            held = bytes;
            flushes.add(this);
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

    /** Schedules a flush; see {@link FlushQueue#add(ChannelHandlerContext)}. */
    public void flushSoon(FlushQueue flushes) {
        if (unflushed) {
            unflushed = false;
            flushes.add(context);
        }
    }

    /** Returns the number of written bytes still waiting for the kernel or for flow control. */
    public long unsentBytes() {
        ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
        return (queue == null ? 0 : queue.totalPendingWriteBytes())
                + (held == null ? 0 : held.readableBytes());
    }

    /**
     * Returns whether Netty accepts no more writes, after a shutdown, a failed write or a close.
     */
    public boolean isShutDown() {
        return channel.unsafe().outboundBuffer() == null;
    }

    /**
     * Sets one of the channel's user-defined writability flags. The channel is writable only while
     * all of them are set.
     */
    public void setWritable(int flag, boolean writable) {
        ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
        if (queue != null) {
            queue.setUserDefinedWritability(flag, writable);
        }
    }

    /** Sends the held buffer at the end of the round. */
    void send() {
        ByteBuf bytes = held;
        if (bytes != null && socket != null && isQueueEmpty() && sendsAll(socket, bytes)) {
            held = null;
            bytes.release();
        } else {
            context().flush();
        }
    }

    private boolean isQueueEmpty() {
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
            return false; // Netty's own attempt fails too and notifies the handler
        }
    }
}
