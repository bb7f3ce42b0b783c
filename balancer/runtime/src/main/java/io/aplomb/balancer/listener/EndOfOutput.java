package io.aplomb.balancer.listener;

import io.aplomb.balancer.netty.HalfClose;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.socket.DuplexChannel;

/**
 * Last message that a session writes to an HTTP/2 stream. It is the equivalent of a half-close: the
 * output is complete.
 */
public enum EndOfOutput {
    INSTANCE,
    /** The output is complete, and the handler is ready for the request of another stream. */
    REUSABLE,
    /** Sent instead of a response if the request was malformed. */
    MALFORMED;

    /** Signals the end of output on a socket or stream. Call on the channel's loop. */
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
