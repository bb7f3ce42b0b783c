package io.aplomb.balancer.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Fast path that reads a TCP socket once and passes the bytes to its first handler, bypassing
 * Netty's read loop. That suffices for most events; Netty still handles end of input, paused
 * reading and bulk transfers. Confined to the channel's event loop.
 */
final class DirectSocketReader {

    private final Channel channel;
    private final ChannelConfig config;
    private final ChannelPipeline pipeline;
    private final Socket socket;
    private final SpareBuffers buffers = SpareBuffers.current();
    private final int bufferBytes;

    /** Whether the last read filled its buffer. */
    private boolean bulk;

    private DirectSocketReader(EpollSocketChannel channel, int bufferBytes) {
        this.channel = channel;
        this.config = channel.config();
        this.pipeline = channel.pipeline();
        this.socket = (Socket) channel.fd();
        this.bufferBytes = bufferBytes;
    }

    /**
     * Returns an instance, or null unless the handle is a TCP connection that uses {@link
     * ReadBufferSizePolicy} and {@link FastPath} is enabled.
     */
    static @Nullable DirectSocketReader of(EpollIoHandle handle) {
        return FastPath.ENABLED
                        && handle instanceof Channel.Unsafe unsafe
                        && unsafe.voidPromise().channel() instanceof EpollSocketChannel channel
                        && channel.config().getRecvByteBufAllocator()
                                instanceof ReadBufferSizePolicy sizes
                ? new DirectSocketReader(channel, sizes.bufferBytes())
                : null;
    }

    /** Handles a plain read event. Returns false if Netty must still handle it. */
    boolean read() {
        if (!config.isAutoRead() || !socket.isOpen() || isBulk()) {
            return false;
        }
        ByteBuf bytes;
        try {
            bytes = buffers.forRead(config.getAllocator(), bufferBytes);
        } catch (OutOfMemoryError none) {
            // thrown here, it would terminate the loop; Netty's read notifies the handler
            return false;
        }
        int count = receive(bytes);
        if (count <= 0) {
            bytes.release();
            return !socket.isOpen();
        }
        bulk = count == bufferBytes;
        deliver(bytes.writerIndex(count));
        return !bulk || !socket.isOpen();
    }

    @SuppressWarnings("deprecation") // the only access to the size of Netty's recent reads
    private boolean isBulk() {
        bulk = bulk && channel.unsafe().recvBufAllocHandle().guess() > bufferBytes;
        return bulk;
    }

    private int receive(ByteBuf bytes) {
        try {
            return bytes.hasMemoryAddress()
                    ? socket.recvAddress(bytes.memoryAddress(), 0, bufferBytes)
                    : 0;
        } catch (IOException broken) {
            // A socket reports its error only once, so Netty's read would see a normal end of
            // input.
            pipeline.fireExceptionCaught(broken);
            return 0;
        }
    }

    private void deliver(ByteBuf bytes) {
        ChannelHandlerContext first = pipeline.firstContext();
        if (first == null || !(first.handler() instanceof ChannelInboundHandler handler)) {
            pipeline.fireChannelRead(bytes).fireChannelReadComplete();
            return;
        }
        try {
            handler.channelRead(first, bytes);
            if (pipeline.firstContext() == first) {
                handler.channelReadComplete(first);
                return;
            }
        } catch (Throwable error) { // like a pipeline, confine the error to its connection
            pipeline.fireExceptionCaught(error);
        }
        pipeline.fireChannelReadComplete();
    }
}
