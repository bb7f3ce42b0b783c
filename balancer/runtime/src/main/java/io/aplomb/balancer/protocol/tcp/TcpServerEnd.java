package io.aplomb.balancer.protocol.tcp;

import io.aplomb.balancer.netty.HalfClose;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.balancer.upstream.ServerHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;

/** Handler of the server connection of a {@link TcpSession}. */
final class TcpServerEnd extends ServerHandler {

    private final TcpSession session;
    private final ServerRuntime server;
    private final TcpEnd end;
    private boolean connected;
    private boolean abandoned;

    TcpServerEnd(TcpSession session, ServerRuntime server, Loop loop) {
        this.session = session;
        this.server = server;
        this.end = new TcpEnd(loop);
    }

    TcpEnd end() {
        return end;
    }

    ServerRuntime server() {
        return server;
    }

    /** Closes the connection and stops notifying the session. */
    void abandon() {
        abandoned = true;
        end.close();
    }

    /**
     * Abandons the connection after pending writes, or immediately if it is still connecting and so
     * could never flush.
     */
    void abandonAfterFlush(long timeoutMs) {
        if (connected) {
            end.closeAfterFlush(timeoutMs);
        }
        abandon();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        end.attach(ctx);
    }

    @Override
    public void established() {
        connected = true;
        if (!abandoned) {
            HalfClose.allow(end.channel());
            session.serverEstablished();
        }
    }

    @Override
    public void failed(Throwable cause) {
        if (!abandoned) {
            abandoned = true;
            session.serverFailed(cause);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (abandoned) {
            bytes.release();
            return;
        }
        end.received(bytes);
        session.serverRead();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        session.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (!abandoned && connected && ctx.channel().isWritable()) {
            session.clientRead();
            session.flush();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent && connected && !abandoned) {
            end.endInput();
            session.serverRead();
            session.flush();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        broken();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        PipelineErrors.report(ctx, cause);
        if (connected) {
            broken();
        } else {
            end.close();
            failed(cause);
        }
    }

    private void broken() {
        if (connected && !abandoned) {
            session.serverBroken();
        }
    }
}
