package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsTuning;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * Dynamic TLS record sizing (manual 3.2, "tune.ssl.maxrecord"). A transfer starts with small
 * records, which the client can decrypt from the first packets, and continues with more efficient
 * large ones. One instance per connection.
 */
final class RecordSizes extends ChannelOutboundHandlerAdapter {
    /** RFC 8446 section 5.1. */
    private static final int FULL_RECORD_BYTES = 16_384;

    /** After this many bytes, the congestion window holds full records. */
    private static final int INITIAL_BYTES = 3 * FULL_RECORD_BYTES;

    private final int smallBytes;
    private final int largeBytes;
    private final long idleNs;
    private final IntConsumer limit;
    private long sentBytes;
    private long unflushedBytes;
    private long sentAtNs;

    /**
     * Creates the handler.
     *
     * @param maxBytes {@code tune.ssl.hard-maxrecord}, or 0 for none
     * @param limit sets the size of subsequent records
     */
    RecordSizes(TlsTuning.SmallRecords small, int maxBytes, IntConsumer limit) {
        this.largeBytes = maxBytes > 0 ? maxBytes : FULL_RECORD_BYTES;
        this.smallBytes = Math.min(small.sizeBytes(), largeBytes);
        this.idleNs = TimeUnit.MILLISECONDS.toNanos(small.idleMs());
        this.limit = limit;
        limit.accept(smallBytes);
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            unflushedBytes += bytes.readableBytes();
        }
        ChannelFuture _ = ctx.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        if (unflushedBytes > 0) {
            long nowNs = ctx.executor().ticker().nanoTime();
            if (idleNs > 0 && nowNs - sentAtNs >= idleNs) {
                sentBytes = 0;
            }
            limit.accept(sentBytes < INITIAL_BYTES ? smallBytes : largeBytes);
            sentBytes += unflushedBytes;
            unflushedBytes = 0;
            sentAtNs = nowNs;
        }
        ctx.flush();
    }
}
