package io.aplomb.balancer.listener;

import io.aplomb.balancer.routing.stream.AcceptedSocket;
import io.aplomb.balancer.transport.Addresses;
import io.aplomb.balancer.transport.MachineAddresses;
import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.Redirections;
import io.aplomb.linux.Redirections.Destination;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Client socket and its options (ip(7), ipv6(7), socket(7)). */
final class ClientSocket implements AcceptedSocket {

    private static final Logger LOG = LoggerFactory.getLogger(ClientSocket.class);

    private static final IntegerUnixChannelOption IP_TOS =
            new IntegerUnixChannelOption("IP_TOS", 0, 1);
    private static final IntegerUnixChannelOption IPV6_TCLASS =
            new IntegerUnixChannelOption("IPV6_TCLASS", 41, 67);
    private static final IntegerUnixChannelOption SO_MARK =
            new IntegerUnixChannelOption("SO_MARK", 1, 36);

    private final Channel channel;

    /** The original destination, looked up lazily because that takes a system call. */
    private @Nullable Destination cachedDestination;

    ClientSocket(Channel channel) {
        this.channel = channel;
    }

    @Override
    public @Nullable IpAddress address() {
        return Addresses.ipOf(channel.localAddress());
    }

    @Override
    public int port() {
        return Addresses.portOf(channel.localAddress());
    }

    @Override
    public @Nullable IpAddress destination() {
        Destination known = originalDestination();
        return known == null ? null : known.address();
    }

    @Override
    public int destinationPort() {
        Destination known = originalDestination();
        return known == null ? 0 : known.port();
    }

    private @Nullable Destination originalDestination() {
        IpAddress own = cachedDestination == null ? address() : null;
        if (own != null) {
            Destination original =
                    channel instanceof EpollSocketChannel socket && socket.isOpen()
                            ? Redirections.original(socket.fd().intValue(), own.v6())
                            : null;
            cachedDestination = original == null ? new Destination(own, port()) : original;
        }
        return cachedDestination;
    }

    @Override
    public boolean isLocal(IpAddress address) {
        // The socket may be in another network namespace, whose interfaces are not listed.
        return (address.equals(address()) && !mayBeForeign()) || MachineAddresses.contains(address);
    }

    private boolean mayBeForeign() {
        return channel instanceof EpollSocketChannel socket
                && (!socket.isOpen() || socket.config().isIpTransparent());
    }

    @Override
    public void trafficClass(int value) {
        if (channel.localAddress() instanceof InetSocketAddress address) {
            set(address.getAddress() instanceof Inet6Address ? IPV6_TCLASS : IP_TOS, value);
        }
    }

    @Override
    public void firewallMark(int value) {
        set(SO_MARK, value);
    }

    private void set(IntegerUnixChannelOption option, int value) {
        try {
            channel.config().setOption(option, value);
        } catch (ChannelException refused) {
            LOG.debug("{} {} on {}: {}", option.name(), value, channel, refused.getMessage());
        }
    }
}
