package io.aplomb.balancer.listener;

import io.aplomb.balancer.tls.HalfClose;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.socket.DuplexChannel;

/**
 * The last message that a session writes to one stream of an HTTP/2 connection. It stands for what
 * half-closing is to a connection of its own: all that was written is whole.
 */
public enum EndOfOutput {
    INSTANCE,
    /** The same, and the session is ready for the request of another stream. */
    REUSABLE,
    /** In place of any response: the request was malformed. */
    MALFORMED;

    /** Says that nothing more comes, in the way of a connection or of a stream. On its loop. */
    public static void send(Channel channel) {
        if (channel instanceof DuplexChannel duplex) {
            if (duplex.isActive()) {
                HalfClose.shutdownOutput(duplex);
            }
        } else {
            ChannelFuture _ = channel.writeAndFlush(INSTANCE);
        }
    }
}
