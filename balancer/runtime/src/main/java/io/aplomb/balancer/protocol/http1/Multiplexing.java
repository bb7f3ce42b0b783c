package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.Entrance;
import io.aplomb.balancer.routing.stream.Stream;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/** Takes a client's connection over when it turns out to speak HTTP/2. On its loop. */
@FunctionalInterface
public interface Multiplexing {

    /** For what is a stream of HTTP/2 already, and for {@code proto h1}. */
    Multiplexing NEVER =
            (_, _, _, _) -> {
                throw new IllegalStateException("HTTP/2 where only HTTP/1 is spoken");
            };

    /**
     * Puts other handlers in the place of one.
     *
     * @param former the handler that has had the connection; it is through with it
     * @param entrance where it came in; its place there is taken, and now the new handlers' to give
     *     back
     * @param session the facts of the connection and what its session rules have left behind
     * @param read what has come already; taken over
     */
    void takeOver(
            ChannelHandlerContext former,
            Entrance entrance,
            Stream session,
            @Nullable ByteBuf read);
}
