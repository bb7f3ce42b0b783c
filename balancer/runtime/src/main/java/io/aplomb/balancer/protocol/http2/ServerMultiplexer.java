package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.http.HeadLimits;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.function.Consumer;

/** Our end of an HTTP/2 connection to a server. */
abstract class ServerMultiplexer extends Multiplexer {

    private long grantedStreams = Long.MAX_VALUE;
    private int channels;
    private boolean leaving;
    private boolean offersUpgrades;

    /**
     * A stream that was never opened has been reset, so it takes no other. It idles all the same: a
     * close while the server still greets would reset the connection.
     */
    private boolean spoilt;

    ServerMultiplexer(
            GlobalSettings.Http2 tuning,
            HeadLimits limits,
            Consumer<ChannelHandlerContext> flusher) {
        super(tuning, tuning.backend(), limits, flusher);
    }

    /** The server's first SETTINGS have come: streams may be opened. */
    abstract void onReady();

    /** The last channel was closed, and the connection stays. */
    void onIdle() {}

    final boolean hasRoom() {
        return !leaving
                && !spoilt
                && !isClosing()
                && context().channel().isActive()
                && channels < Math.min(grantedStreams, maxStreams());
    }

    /** A channel for one request, which is to be written at once. */
    final StreamChannel open(ChannelHandler handler) {
        channels++;
        StreamChannel channel = StreamChannel.open(this, handler);
        channel.carry(new ServerStream(this, channel));
        return channel;
    }

    /** Whether the server knows the extended CONNECT: RFC 8441 section 3. */
    final boolean offersUpgrades() {
        return offersUpgrades;
    }

    /** Ends a stream whose request cannot be sent. */
    final void withdraw(ServerStream stream) {
        if (channels == 1) {
            // HAProxy's way. A reset of an idle stream costs the connection, so not where others
            // use it.
            spoilt = true;
            stream.reset(Http2Error.INTERNAL_ERROR);
        } else {
            stream.abort();
        }
        context().executor().execute(this::deliver);
    }

    final int nextStreamId() {
        int id = (lastStreamId() + 1) | 1;
        lastStreamId(id);
        leaving |= id == Integer.MAX_VALUE; // RFC 9113 section 5.1.1
        return id;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        super.handlerAdded(ctx);
        ChannelFuture _ = ctx.write(Http2CodecUtil.connectionPrefaceBuf());
        writer().settings(settings().pushEnabled(false));
        writer().flushSoon();
    }

    @Override
    final void onSettings(Http2Settings settings, boolean first) throws Http2Exception {
        super.onSettings(settings, first);
        offersUpgrades |= Boolean.TRUE.equals(settings.connectProtocolEnabled());
        Long granted = settings.maxConcurrentStreams();
        grantedStreams = granted == null ? grantedStreams : granted;
        if (first) {
            onReady();
        }
    }

    /** On a closed stream they were under way when we reset it. */
    @Override
    final void onUnknownHeaders(int id, FieldBlock fields, boolean end) throws Http2Exception {
        FramedStream _ = find(id);
    }

    @Override
    final void onGoAway(int lastId) {
        leave();
        for (FramedStream stream : streams()) {
            if (stream.id() > lastId) {
                stream.abort(true);
            }
        }
    }

    /** Takes no more streams, and closes after the last. */
    final void leave() {
        leaving = true;
        if (channels == 0) {
            fail(Http2Error.NO_ERROR);
        }
    }

    @Override
    final void goAway(Http2Error error) {
        // As HAProxy: a server opens no streams, so a close in order has nothing to tell it.
        if (error != Http2Error.NO_ERROR) {
            writer().goAway(0, error);
        }
    }

    @Override
    final void channelClosed(StreamChannel channel) {
        if (--channels > 0 || isClosing()) {
            return;
        }
        if (leaving) {
            fail(Http2Error.NO_ERROR);
        } else {
            onIdle();
        }
    }

    @Override
    final void onEndOfInput() {
        ChannelFuture _ = context().close();
    }
}
