package io.aplomb.balancer.upstream;

import io.netty.channel.ChannelInboundHandlerAdapter;

/** The handler at the end of a server connection's pipeline. On its loop. */
public abstract class ServerHandler extends ChannelInboundHandlerAdapter {

    /** Connected, and where TLS is spoken, verified: bytes may be written. */
    public abstract void established();

    /** The connection did not come about; the channel is closed. */
    public abstract void failed(Throwable cause);

    /** False once its owner has given up waiting for the connection. */
    public boolean isWanted() {
        return true;
    }
}
