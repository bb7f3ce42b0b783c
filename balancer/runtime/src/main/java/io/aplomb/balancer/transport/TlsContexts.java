package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.TlsClient;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Factory for the TLS handlers of one configuration, with its certificates already loaded. Called
 * on event loops, so it must not block.
 */
public interface TlsContexts {

    /** Instance for configurations without TLS. Requesting a handler from it is a bug. */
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
     * Returns the server-side handler for a connection accepted on a {@code bind ... ssl} line. An
     * {@link SslHandler} replaces it once the client's SNI is known.
     */
    ChannelHandler acceptedOn(Bind bind);

    /**
     * Returns whether a {@code bind ... ssl} line places the same requirements on clients as a line
     * of a previous configuration did on all clients it admitted.
     */
    default boolean admitsAs(Bind bind, TlsContexts previous, Bind previousBind) {
        return false;
    }

    /**
     * Returns whether servers are verified against the same trust material that a previous
     * configuration used for all of them.
     */
    default boolean verifiesAs(TlsClient settings, TlsContexts previous) {
        return false;
    }

    /**
     * Returns the client-side handler for a {@code server ... ssl} line.
     *
     * @param server the server's name and address, which restrict session resumption to that server
     * @param serverName the SNI name, or null
     */
    SslHandler connectingTo(
            TlsClient settings,
            ByteBufAllocator allocator,
            String server,
            @Nullable String serverName);
}
