package io.aplomb.balancer.transport;

import io.aplomb.base.Check;
import io.aplomb.linux.SystemError;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connection from a {@code BlockingDialer}, used by one blocking thread. The event loop reads only
 * on demand, so at most one read is buffered. Not thread-safe.
 */
public final class BlockingStream implements AutoCloseable {

    private static final byte[] EMPTY = new byte[0];

    /** Event passed from the event loop to the reading thread. */
    private sealed interface ReadEvent {
        record Data(byte[] bytes) implements ReadEvent {}

        /** End of the stream, with the cause if it failed. */
        record End(@Nullable Throwable cause) implements ReadEvent {}
    }

    private final BlockingQueue<ReadEvent> events = new LinkedBlockingQueue<>();
    private @Nullable Channel channel;
    private byte[] current = EMPTY;
    private int position;

    BlockingStream() {}

    ChannelHandler handler() {
        return new Reader(events);
    }

    void attach(Channel connected) {
        channel = connected;
    }

    /** Returns the local address. */
    public @Nullable SocketAddress localAddress() {
        return channel == null ? null : channel.localAddress();
    }

    /**
     * Reads the available bytes, waiting for at least one.
     *
     * @return the number of bytes read, or -1 at the end of the stream
     * @throws SocketTimeoutException if the timeout expires
     * @throws IOException if the connection failed
     */
    public int read(byte[] into, int offset, long timeoutMs) throws IOException {
        if (position == current.length) {
            Channel from = Check.present(channel, "connected socket");
            if (events.isEmpty()) {
                from.read();
            }
            switch (next(timeoutMs)) {
                case ReadEvent.Data(byte[] bytes) -> {
                    current = bytes;
                    position = 0;
                }
                case ReadEvent.End end -> {
                    // Requeue, so that later reads also see the end.
                    events.add(end);
                    return ended(end);
                }
            }
        }
        int count = Math.min(current.length - position, into.length - offset);
        System.arraycopy(current, position, into, offset, count);
        position += count;
        return count;
    }

    private static int ended(ReadEvent.End end) throws IOException {
        Throwable cause = end.cause();
        if (cause == null) {
            return -1;
        }
        throw new IOException(SystemError.reason(cause), cause);
    }

    private ReadEvent next(long timeoutMs) throws IOException {
        try {
            ReadEvent event = events.poll(timeoutMs, TimeUnit.MILLISECONDS);
            if (event == null) {
                throw new SocketTimeoutException("read timed out");
            }
            return event;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading");
        }
    }

    /**
     * Sends all the data.
     *
     * @throws SocketTimeoutException if the timeout expires
     * @throws IOException if the connection failed
     */
    public void write(byte[] data, long timeoutMs) throws IOException {
        ChannelFuture writing =
                Check.present(channel, "connected socket")
                        .writeAndFlush(Unpooled.wrappedBuffer(data));
        try {
            if (!writing.await(timeoutMs)) {
                throw new SocketTimeoutException("write timed out");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while writing");
        }
        if (!writing.isSuccess()) {
            Throwable cause = Connections.causeOf(writing);
            throw new IOException(SystemError.reason(cause), cause);
        }
    }

    @Override
    public void close() {
        if (channel != null) {
            ChannelFuture _ = channel.close();
        }
    }

    /** Handler that queues input for the reading thread. Runs on the event loop. */
    private static final class Reader extends ChannelInboundHandlerAdapter {

        private final BlockingQueue<ReadEvent> events;

        Reader(BlockingQueue<ReadEvent> events) {
            this.events = events;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                if (bytes.isReadable()) {
                    events.add(new ReadEvent.Data(ByteBufUtil.getBytes(bytes)));
                }
            } finally {
                bytes.release();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            events.add(new ReadEvent.End(null));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            events.add(new ReadEvent.End(cause));
            ChannelFuture _ = ctx.close();
        }
    }
}
