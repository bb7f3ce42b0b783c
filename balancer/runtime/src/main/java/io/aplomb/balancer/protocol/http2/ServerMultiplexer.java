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

/** Client end of an HTTP/2 connection to a server. */
abstract class ServerMultiplexer extends Multiplexer {

    private long grantedStreams = Long.MAX_VALUE;
    private int channels;
    private boolean draining;
    private boolean offersUpgrades;

    /**
     * Whether an idle stream was reset, after which no new stream may be opened. The connection
     * still goes idle, because closing while the server sends its preface would cause a TCP reset.
     */
    private boolean unusable;

    ServerMultiplexer(
            GlobalSettings.Http2 tuning,
            HeadLimits limits,
            Consumer<ChannelHandlerContext> flusher) {
        super(tuning, tuning.backend(), limits, flusher);
    }

    /** Called when the server's first SETTINGS frame has arrived and streams may be opened. */
    abstract void onReady();

    /** Called when the last channel has closed and the connection stays open. */
    void onIdle() {}

    final boolean hasCapacity() {
        return !draining
                && !unusable
                && !isClosing()
                && context().channel().isActive()
                && channels < Math.min(grantedStreams, maxStreams());
    }

    /** Opens a channel for one request, which the caller must write immediately. */
    final StreamChannel open(ChannelHandler handler) {
        channels++;
        StreamChannel channel = StreamChannel.open(this, handler);
        channel.carry(new ServerStream(this, channel));
        return channel;
    }

    /** Returns whether the server supports extended CONNECT (RFC 8441 section 3). */
    final boolean offersUpgrades() {
        return offersUpgrades;
    }

    /** Ends a stream whose request cannot be sent. */
    final void withdraw(ServerStream stream) {
        if (channels == 1) {
            // As HAProxy does. Resetting an idle stream breaks the connection, so do it only if no
            // other stream uses it.
            unusable = true;
            stream.reset(Http2Error.INTERNAL_ERROR);
        } else {
            stream.abort();
        }
        context().executor().execute(this::deliver);
    }

    final int nextStreamId() {
        int id = (lastStreamId() + 1) | 1;
        lastStreamId(id);
        draining |= id == Integer.MAX_VALUE; // RFC 9113 section 5.1.1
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

    /** Ignores HEADERS on a closed stream, which were in flight when it was reset. */
    @Override
    final void onUnknownHeaders(int id, FieldBlock fields, boolean end) throws Http2Exception {
        find(id);
    }

    @Override
    final void onGoAway(int lastId) {
        drain();
        for (FramedStream stream : streams()) {
            if (stream.id() > lastId) {
                stream.abort(true);
            }
        }
    }

    /** Stops opening streams and closes after the last one. */
    final void drain() {
        draining = true;
        if (channels == 0) {
            fail(Http2Error.NO_ERROR);
        }
    }

    @Override
    final void goAway(Http2Error error) {
        // As in HAProxy: a server opens no streams, so a graceful close needs no GOAWAY.
        if (error != Http2Error.NO_ERROR) {
            writer().goAway(0, error);
        }
    }

    @Override
    final void channelClosed(StreamChannel channel) {
        if (--channels > 0 || isClosing()) {
            return;
        }
        if (draining) {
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
