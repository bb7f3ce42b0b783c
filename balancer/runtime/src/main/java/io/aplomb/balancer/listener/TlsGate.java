package io.aplomb.balancer.listener;

import io.aplomb.balancer.tls.TlsFailure;
import io.aplomb.balancer.tls.TlsSessionFacts;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

/** Handler that delays the session until the client's TLS handshake completes. */
public final class TlsGate extends ChannelInboundHandlerAdapter {

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        // Propagated after the handshake.
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        TlsSessionFacts facts = TlsSessionFacts.of(ctx.channel());
        if (facts != null) {
            facts.handshakeProgressed();
        }
        ctx.fireChannelReadComplete();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent done)) {
            ctx.fireUserEventTriggered(event);
            return;
        }
        if (!done.isSuccess()) {
            ctx.fireUserEventTriggered(error(done.cause()));
            ChannelFuture _ = ctx.close();
            return;
        }
        ctx.fireChannelActive();
        ctx.pipeline().replace(this, null, new TlsClosure());
    }

    private static HandshakeError error(Throwable failure) {
        return switch (TlsFailure.of(failure)) {
            case CLOSED -> HandshakeError.TLS_EMPTY;
            case CLIENT_CHAIN -> HandshakeError.TLS_BAD_CHAIN;
            case CLIENT_CERTIFICATE -> HandshakeError.TLS_UNTRUSTED;
            case HANDSHAKE, FATAL, NOT_VERIFY_HOST, NOT_SERVER_NAME -> HandshakeError.TLS_FAILED;
        };
    }
}
