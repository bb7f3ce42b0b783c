package io.aplomb.balancer.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.unix.IntegerUnixChannelOption;

/** {@code silent-drop} (manual 4.2): the end of a connection that its peer does not hear of. */
public final class SilentDrop {
    private static final IntegerUnixChannelOption TCP_QUICKACK =
            new IntegerUnixChannelOption("drop.TCP_QUICKACK", 6, 12);
    private static final IntegerUnixChannelOption TCP_REPAIR =
            new IntegerUnixChannelOption("drop.TCP_REPAIR", 6, 19);
    private static final IntegerUnixChannelOption IP_TTL =
            new IntegerUnixChannelOption("drop.IP_TTL", 0, 2);
    private static final IntegerUnixChannelOption IPV6_UNICAST_HOPS =
            new IntegerUnixChannelOption("drop.IPV6_UNICAST_HOPS", 41, 16);

    private SilentDrop() {}

    /**
     * Makes the next close silent; a stream of HTTP/2 takes its connection with it. On its loop.
     */
    public static void onClose(Channel channel) {
        Channel socket = Connections.socketOf(channel);
        if (socket != channel) {
            onClose(socket);
            socket.eventLoop()
                    .execute(
                            () -> {
                                ChannelFuture _ = socket.close();
                            });
            return;
        }
        Connections.resetOnClose(channel);
        // What stays unacknowledged would be sent again, and answered with a reset.
        setToOne(channel, TCP_QUICKACK);
        if (!setToOne(channel, TCP_REPAIR)) {
            // Without CAP_NET_ADMIN there is a reset, which the first router discards.
            setToOne(channel, IP_TTL);
            setToOne(channel, IPV6_UNICAST_HOPS);
        }
    }

    private static boolean setToOne(Channel channel, IntegerUnixChannelOption option) {
        try {
            return channel.isOpen() && channel.config().setOption(option, 1);
        } catch (ChannelException refused) {
            return false;
        }
    }
}
