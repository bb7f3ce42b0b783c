package io.aplomb.balancer.listener;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslCloseCompletionEvent;

/**
 * Handler that ends the session on a write after the client's close_notify, for the JDK's TLS
 * engine, which has no {@link io.aplomb.balancer.netty.HalfClose}. Netty's TLS handler drops such
 * writes, stays writable and does not fail their void promises, so a download would continue with
 * no receiver.
 */
final class TlsClosure extends ChannelInboundHandlerAdapter {

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslCloseCompletionEvent closure && closure.isSuccess()) {
            ctx.pipeline().addAfter(ctx.name(), null, new ReportedWrites());
        }
        ctx.fireUserEventTriggered(event);
    }

    private static final class ReportedWrites extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            // Unlike an exception, a close is reported in a later task, not to a session in the
            // middle of a write.
            ChannelPromise real = promise.isVoid() ? ctx.newPromise() : promise;
            ctx.write(message, real).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }
    }
}
