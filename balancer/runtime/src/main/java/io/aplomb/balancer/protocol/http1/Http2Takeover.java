package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.EntryPoint;
import io.aplomb.balancer.routing.stream.Stream;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/**
 * Callback that takes over a client connection that turns out to use HTTP/2. Called on its event
 * loop.
 */
@FunctionalInterface
public interface Http2Takeover {

    /** For HTTP/2 streams and for {@code proto h1}, where no takeover is allowed. */
    Http2Takeover NEVER =
            (_, _, _, _) -> {
                throw new IllegalStateException(
                        "HTTP/2 takeover on a connection limited to HTTP/1");
            };

    /**
     * Replaces the current handler with the HTTP/2 handlers.
     *
     * @param previous the handler to replace, which no longer uses the connection
     * @param entryPoint the connection's entry point; the new handlers must release its slot
     * @param session the connection's state, including the results of its session rules
     * @param read the bytes already received; ownership passes to the callee
     */
    void takeOver(
            ChannelHandlerContext previous,
            EntryPoint entryPoint,
            Stream session,
            @Nullable ByteBuf read);
}
