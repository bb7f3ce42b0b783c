package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/** HTTP/2 client for a single stream, without a socket, for health checks. Not thread-safe. */
public final class SingleStream implements AutoCloseable {
    private final ServerMultiplexer multiplexer =
            new ServerMultiplexer(
                    GlobalSettings.Http2.DEFAULT,
                    HeadLimits.DEFAULT,
                    ChannelHandlerContext::flush) {
                @Override
                void onReady() {
                    Check.present(unsent, "request").run();
                }
            };
    private final EmbeddedChannel connection = new EmbeddedChannel(multiplexer);
    private final ByteBuf response = Unpooled.buffer();
    private final Channel stream = multiplexer.open(new Collector());
    private @Nullable Runnable unsent;

    /**
     * Queues the request. It appears in {@link #output} once the server's SETTINGS have arrived.
     */
    public void request(HttpHead head, byte[] body) {
        unsent = () -> write(head, body);
    }

    private void write(HttpHead head, byte[] body) {
        ChannelFuture _ =
                stream.write(
                        new StreamRequest(
                                head,
                                body.length == 0 ? BodyKind.NONE : BodyKind.LENGTH,
                                body.length));
        ChannelFuture _ = stream.writeAndFlush(Unpooled.wrappedBuffer(body));
    }

    /** Removes and returns the bytes to send to the server. */
    public byte[] output() {
        ByteBuf all = Unpooled.buffer();
        connection.flush();
        connection.runPendingTasks();
        while (connection.readOutbound() instanceof ByteBuf part) {
            all.writeBytes(part);
            part.release();
        }
        return ByteBufUtil.getBytes(all);
    }

    /** Processes bytes from the server and takes ownership of the buffer. */
    public void input(ByteBuf data) {
        connection.writeInbound(data);
    }

    /**
     * Reads the available part of the response, in HTTP/1.1 format. Returns the number of bytes
     * read.
     */
    public int readResponse(byte[] into, int offset) {
        int count = Math.min(response.readableBytes(), into.length - offset);
        response.readBytes(into, offset, count);
        return count;
    }

    /** Returns whether no more data can arrive. */
    public boolean isClosed() {
        return !connection.isOpen()
                || (multiplexer.lastStreamId() > 0 && multiplexer.streamCount() == 0);
    }

    @Override
    public void close() {
        connection.finishAndReleaseAll();
        ChannelFuture _ = stream.close();
    }

    private final class Collector extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            response.writeBytes((ByteBuf) message);
            ReferenceCountUtil.release(message);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ChannelFuture _ = ctx.close();
        }
    }
}
