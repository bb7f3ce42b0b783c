package io.aplomb.balancer.upstream;

import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Consumer;

/** Last handler in a server connection's pipeline. Confined to its event loop. */
public abstract class ServerHandler extends ChannelInboundHandlerAdapter {

    /** Called when the connection, including any TLS verification, is ready for writing. */
    public abstract void established();

    /** Asks the server for TLS, if the protocol requires that, and reports its answer once. */
    public void negotiateTls(Consumer<Boolean> agreed) {
        agreed.accept(true);
    }

    /** Called when connecting has failed. The channel is closed. */
    public abstract void failed(Throwable cause);

    /** Returns false once the owner has stopped waiting for the connection. */
    public boolean isWanted() {
        return true;
    }
}
