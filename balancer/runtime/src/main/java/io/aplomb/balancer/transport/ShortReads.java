package io.aplomb.balancer.transport;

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
 * Reads a readable TCP socket once and hands the bytes to its first handler, without Netty's loop
 * of reads. That is all that most events need; the end of the input, pauses and bulk stay Netty's.
 * On the channel's loop.
 */
final class ShortReads {

    private final Channel channel;
    private final ChannelConfig config;
    private final ChannelPipeline pipeline;
    private final Socket socket;
    private final SpareBuffers buffers = SpareBuffers.current();
    private final int bufferBytes;

    /** The last read filled its buffer. */
    private boolean bulk;

    private ShortReads(EpollSocketChannel channel, int bufferBytes) {
        this.channel = channel;
        this.config = channel.config();
        this.pipeline = channel.pipeline();
        this.socket = (Socket) channel.fd();
        this.bufferBytes = bufferBytes;
    }

    /** Null unless it is a TCP connection with the options of {@link Connections}. */
    static @Nullable ShortReads of(EpollIoHandle handle) {
        return handle instanceof Channel.Unsafe unsafe
                        && unsafe.voidPromise().channel() instanceof EpollSocketChannel channel
                        && channel.config().getRecvByteBufAllocator() instanceof SizedReads sizes
                ? new ShortReads(channel, sizes.bufferBytes())
                : null;
    }

    /** The socket is readable and nothing else; returns whether that is dealt with. */
    boolean read() {
        if (!config.isAutoRead() || !socket.isOpen() || isBulk()) {
            return false;
        }
        ByteBuf bytes;
        try {
            bytes = buffers.forRead(config.getAllocator(), bufferBytes);
        } catch (OutOfMemoryError none) {
            return false; // from here it would end the loop; Netty's read tells the handler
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

    @SuppressWarnings("deprecation") // the only way to what Netty's reads have found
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
            // A socket tells its error once: Netty's read will take it for an orderly end.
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
        } catch (Throwable fault) { // as a pipeline does it: one connection's fault is its own
            pipeline.fireExceptionCaught(fault);
        }
        pipeline.fireChannelReadComplete();
    }
}
