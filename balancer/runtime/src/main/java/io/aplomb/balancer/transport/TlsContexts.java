package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.TlsClient;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Makes the TLS end of a connection. One object serves one configuration; certificates are loaded
 * when it is made. Called on event loops, so it must not block.
 */
public interface TlsContexts {

    /** For configurations without TLS; asking it for a handler is a bug. */
    TlsContexts NONE =
            new TlsContexts() {
                @Override
                public ChannelHandler acceptedOn(Bind bind) {
                    throw new IllegalStateException("no TLS context for " + bind.endpoint().text());
                }

                @Override
                public SslHandler connectingTo(
                        TlsClient settings,
                        ByteBufAllocator allocator,
                        String server,
                        @Nullable String serverName) {
                    throw new IllegalStateException("no TLS context for " + settings);
                }
            };

    /**
     * The server side of a connection accepted on a {@code bind ... ssl} line. An {@link
     * SslHandler} takes its place when the client has said which name it wants.
     */
    ChannelHandler acceptedOn(Bind bind);

    /**
     * Whether a {@code bind ... ssl} line asks of clients just what one of a former configuration
     * has asked of all it let in.
     */
    default boolean admitsAs(Bind bind, TlsContexts former, Bind formerBind) {
        return false;
    }

    /**
     * Whether servers are verified against just what a former configuration has verified all of
     * them against.
     */
    default boolean verifiesAs(TlsClient settings, TlsContexts former) {
        return false;
    }

    /**
     * The client side of a connection to a {@code server ... ssl} with these settings.
     *
     * @param server its name and address: only its own former sessions are resumed
     * @param serverName for the SNI extension, null for none
     */
    SslHandler connectingTo(
            TlsClient settings,
            ByteBufAllocator allocator,
            String server,
            @Nullable String serverName);
}
