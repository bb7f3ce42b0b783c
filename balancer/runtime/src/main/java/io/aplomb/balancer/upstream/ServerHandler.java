package io.aplomb.balancer.upstream;

import io.netty.channel.ChannelInboundHandlerAdapter;

/** Last handler in a server connection's pipeline. Confined to its event loop. */
public abstract class ServerHandler extends ChannelInboundHandlerAdapter {

    /** Called when the connection, including any TLS verification, is ready for writing. */
    public abstract void established();

    /** Called when connecting has failed. The channel is closed. */
    public abstract void failed(Throwable cause);

    /** Returns false once the owner has stopped waiting for the connection. */
    public boolean isWanted() {
        return true;
    }
}
