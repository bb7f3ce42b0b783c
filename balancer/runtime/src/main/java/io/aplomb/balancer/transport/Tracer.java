package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.TraceFilter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handler that implements {@code filter trace} on one connection, between TLS and the protocol
 * handler. Confined to its event loop.
 */
public final class Tracer extends ChannelDuplexHandler {

    private static final Logger LOG = LoggerFactory.getLogger(Tracer.class);

    private final TraceFilter filter;
    private final Consumer<String> log;

    Tracer(TraceFilter filter, Consumer<String> log) {
        this.filter = filter;
        this.log = log;
    }

    /** Inserts a tracer for each trace filter of the proxy before the given handler. */
    public static void install(Proxy proxy, ChannelPipeline pipeline, ChannelHandler handler) {
        for (TraceFilter filter : proxy.rules().traces()) {
            pipeline.addBefore(
                    pipeline.context(handler).name(), null, new Tracer(filter, LOG::info));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (filter.randomForwarding() && message instanceof ByteBuf bytes) {
            while (bytes.isReadable() && ctx.channel().isOpen()) {
                forward(
                        ctx,
                        bytes.readBytes(
                                1 + ThreadLocalRandom.current().nextInt(bytes.readableBytes())));
            }
            bytes.release();
        } else {
            forward(ctx, message);
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        traceData(ctx, "write", message);
        ChannelFuture _ = ctx.write(message, promise);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (!filter.quiet()) {
            trace(ctx, "closed");
        }
        ctx.fireChannelInactive();
    }

    private void forward(ChannelHandlerContext ctx, Object message) {
        traceData(ctx, "read", message);
        ctx.fireChannelRead(message);
    }

    private void traceData(ChannelHandlerContext ctx, String event, Object message) {
        if (!filter.quiet() && message instanceof ByteBuf bytes && bytes.isReadable()) {
            trace(
                    ctx,
                    event
                            + " "
                            + bytes.readableBytes()
                            + " bytes"
                            + (filter.hexdump() ? "\n" + ByteBufUtil.prettyHexDump(bytes) : ""));
        }
    }

    private void trace(ChannelHandlerContext ctx, String event) {
        log.accept("[%s] %s: %s".formatted(filter.label(), ctx.channel().remoteAddress(), event));
    }
}
