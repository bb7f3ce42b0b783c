package io.aplomb.balancer.protocol.tcp;

import io.aplomb.api.relay.RelayProtocol;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.balancer.upstream.ServerHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handler of one of the server connections of a {@link RelaySession}. */
final class RelayServerEnd extends ServerHandler {
    private final RelaySession session;
    private final RelayProtocol protocol;
    private final ServerRuntime server;
    private final TcpEnd end;
    private @Nullable Consumer<Boolean> tlsAnswer;
    private boolean connected;
    private boolean abandoned;

    RelayServerEnd(RelaySession session, RelayProtocol protocol, ServerRuntime server, Loop loop) {
        this.session = session;
        this.protocol = protocol;
        this.server = server;
        this.end = new TcpEnd(loop);
        server.usedConnections().increment();
    }

    TcpEnd end() {
        return end;
    }

    /** Returns whether the connection is encrypted, or stays within the machine. */
    boolean isConfidential() {
        return server.tls() != null
                || !(end.channel().remoteAddress() instanceof InetSocketAddress remote)
                || remote.getAddress().isLoopbackAddress();
    }

    /** Closes the connection after pending writes, and stops notifying the session. */
    void abandon(long timeoutMs) {
        abandoned = true;
        server.usedConnections().decrement();
        if (connected) {
            end.closeAfterFlush(timeoutMs);
        }
        end.close();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        end.attach(ctx);
    }

    @Override
    public void negotiateTls(Consumer<Boolean> agreed) {
        tlsAnswer = agreed;
        ChannelFuture _ =
                end.context().writeAndFlush(Unpooled.wrappedBuffer(protocol.tlsRequest()));
    }

    private void answerTls(boolean agreed) {
        Consumer<Boolean> waiting = tlsAnswer;
        tlsAnswer = null;
        if (waiting != null) {
            waiting.accept(agreed);
        }
    }

    @Override
    public void established() {
        connected = true;
        if (!abandoned) {
            session.serverEstablished(this);
        }
    }

    @Override
    public void failed(Throwable cause) {
        if (!abandoned) {
            session.serverFailed(cause);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (connected && !abandoned) {
            end.received(bytes);
            session.advance();
            return;
        }
        // Further bytes before the handshake could come from anybody.
        boolean agreed = bytes.readableBytes() == 1 && bytes.readByte() == protocol.tlsAccepted();
        bytes.release();
        answerTls(agreed && !abandoned);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        session.regulateReading();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            ChannelFuture _ = ctx.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        answerTls(false);
        if (connected && !abandoned) {
            session.serverLost();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        PipelineErrors.report(ctx, cause);
        ChannelFuture _ = ctx.close();
    }
}
