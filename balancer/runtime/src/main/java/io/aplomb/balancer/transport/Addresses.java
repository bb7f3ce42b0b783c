package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.base.net.IpAddress;
import io.netty.channel.Channel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Conversions between configuration, JDK and Netty addresses. */
public final class Addresses {

    private Addresses() {}

    /** Returns the IP address, or null for a unix socket. */
    public static @Nullable IpAddress ipOf(@Nullable SocketAddress address) {
        if (address instanceof InetSocketAddress inet && inet.getAddress() != null) {
            return IpAddress.ofBytes(inet.getAddress().getAddress());
        }
        return null;
    }

    /** Returns the port, or 0 for a unix socket. */
    public static int portOf(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress inet ? inet.getPort() : 0;
    }

    public static InetSocketAddress inet(IpAddress address, int port) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(address.toBytes()), port);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("4 or 16 bytes are always a valid address", impossible);
        }
    }

    /**
     * Returns the socket address for listening or connecting. Resolving a host name blocks.
     *
     * @throws IOException if a host name cannot be resolved, or for a descriptor, which has no
     *     address
     */
    static SocketAddress socketAddress(EndpointSpec endpoint, Transport transport)
            throws IOException {
        return switch (endpoint) {
            case EndpointSpec.Inet(IpAddress address, int port) ->
                    inet(address == null ? IpAddress.v4(0) : address, port);
            case EndpointSpec.Unix(String path) -> unix(path, transport);
            case EndpointSpec.AbstractUnix(String name) -> new AbstractAddress(name);
            case EndpointSpec.Host(String name, int port) -> resolved(name, port);
            case EndpointSpec.Descriptor descriptor ->
                    throw new IOException("no address: " + descriptor.text());
        };
    }

    private static SocketAddress resolved(String name, int port) throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByName(name), port);
    }

    private static SocketAddress unix(String path, Transport transport) {
        return switch (transport) {
            case EPOLL -> new DomainSocketAddress(path);
            case NIO -> UnixDomainSocketAddress.of(path);
        };
    }

    static boolean isV6(SocketAddress address) {
        return address instanceof InetSocketAddress inet
                && inet.getAddress() instanceof java.net.Inet6Address;
    }

    /** Formats the local address of a channel for display. */
    public static String text(Channel channel) {
        return text(channel.localAddress());
    }

    /**
     * Formats an address for display, such as {@code 127.0.0.1:80} or a unix socket path. Returns
     * "" for null.
     */
    public static String text(@Nullable SocketAddress address) {
        if (address == null) {
            return "";
        }
        return address instanceof InetSocketAddress inet
                ? ipOf(inet) + ":" + inet.getPort()
                : address.toString();
    }

    /** Returns the file descriptor of a channel, or -1 if its transport does not expose it. */
    public static int descriptorOf(Channel channel) {
        return channel instanceof UnixChannel unix ? unix.fd().intValue() : -1;
    }
}
