package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.TcpSockets;
import io.aplomb.balancer.upstream.resilience.RateCredit;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import org.jspecify.annotations.Nullable;

/**
 * Handler that enforces {@code http-request set-min-rate}. It is inserted before a {@link
 * ClientConnection} at the first request that sets a rate, and counts the bytes in both directions.
 * Only time spent waiting for the client is charged. Confined to the connection's event loop.
 */
final class MinimumRate extends ChannelDuplexHandler {
    /**
     * Each check charges exactly this much, even if it runs late, so that proxy overload does not
     * penalize clients.
     */
    private static final int TICK_MS = 250;

    /**
     * Without this limit, the kernel buffers megabytes and hides the client's read rate for
     * minutes.
     */
    private static final long UNSENT_BYTES = 32 << 10;

    private final Loop loop;
    private final ClientConnection client;
    private final Deadline tick =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    checkRates();
                }
            };
    private @Nullable RateCredit upload;
    private @Nullable RateCredit download;
    private int pendingWrites;

    MinimumRate(Loop loop, ClientConnection client) {
        this.loop = loop;
        this.client = client;
    }

    /** Sets the rate for the current request; null disables it. */
    void require(HttpAction.@Nullable SetMinRate rate) {
        upload = credit(rate);
        // A new request does not renew the credit while earlier data is still unsent.
        if (pendingWrites == 0 || download == null || rate == null) {
            download = credit(rate);
        }
        if (!tick.isArmed()) {
            loop.armIn(tick, TICK_MS);
        }
    }

    private static @Nullable RateCredit credit(HttpAction.@Nullable SetMinRate rate) {
        return rate == null ? null : new RateCredit(rate.bytesPerSecond(), rate.graceMs());
    }

    private void checkRates() {
        if (upload == null || download == null) {
            return;
        }
        if (pendingWrites > 0 && !download.spend(TICK_MS)) {
            client.onDownloadTooSlow();
            return;
        }
        if (pendingWrites > 0 || client.number() >= 0) {
            loop.armIn(tick, TICK_MS);
        }
        if (client.isAwaitingBodyFromClient() && !upload.spend(TICK_MS)) {
            client.onUploadTooSlow();
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        TcpSockets.limitUnsent(ctx.channel(), UNSENT_BYTES);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        loop.forget(tick);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (upload != null && message instanceof ByteBuf bytes) {
            upload.transferred(bytes.readableBytes());
        }
        ctx.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        int bytes = message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        pendingWrites++;
        ctx.write(message, promise.unvoid()).addListener(_ -> written(bytes));
    }

    private void written(int bytes) {
        pendingWrites--;
        if (download != null) {
            download.transferred(bytes);
        }
    }
}
