package io.aplomb.vip.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.BpfProgram;
import io.aplomb.linux.Datagram;
import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/**
 * Raw sockets that send and receive the adverts of one virtual router: IP protocol 112 on one
 * interface, by multicast or unicast (RFC 9568 section 5.1). A kernel filter passes only the
 * router's VRID.
 *
 * <p>The sending socket is bound to the source address and receives nothing; the receiving socket
 * joins the group. Not thread-safe. Requires CAP_NET_RAW.
 */
final class AdvertSocket implements Closeable {

    static final int PROTOCOL_VRRP = 112;
    private static final int TTL = 255;

    /** Internetwork control precedence, used for traffic between routers (RFC 791 section 3.1). */
    private static final int TOS_CONTROL = 0xc0;

    private static final int VRID_OFFSET = 1;
    private static final int IPV4_TTL_OFFSET = 8;
    private static final int IPV4_DESTINATION_OFFSET = 16;

    // <bits/socket.h>, <bits/in.h>
    private static final int SOL_SOCKET = 1;
    private static final int SO_PRIORITY = 12;
    private static final int SO_BINDTODEVICE = 25;
    private static final int TC_PRIO_CONTROL = 7;
    private static final int IPPROTO_IP = 0;
    private static final int IP_TOS = 1;
    private static final int IP_TTL = 2;
    private static final int IP_MULTICAST_IF = 32;
    private static final int IP_MULTICAST_TTL = 33;
    private static final int IP_MULTICAST_LOOP = 34;
    private static final int IP_ADD_MEMBERSHIP = 35;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_UNICAST_HOPS = 16;
    private static final int IPV6_MULTICAST_IF = 17;
    private static final int IPV6_MULTICAST_HOPS = 18;
    private static final int IPV6_MULTICAST_LOOP = 19;
    private static final int IPV6_JOIN_GROUP = 20;
    private static final int IPV6_RECVPKTINFO = 49;
    private static final int IPV6_PKTINFO = 50;
    private static final int IPV6_RECVHOPLIMIT = 51;
    private static final int IPV6_HOPLIMIT = 52;
    private static final int IPV6_TCLASS = 67;
    private static final int IPV6_FREEBIND = 78;
    private static final int IP_MREQN_BYTES = 12;
    private static final int IPV6_MREQ_BYTES = 20;
    private static final int IPV6_BYTES = 16;

    private final AdvertPath path;
    private final RawSocket receiver;
    private final RawSocket sender;

    private AdvertSocket(AdvertPath path, RawSocket receiver, RawSocket sender) {
        this.path = path;
        this.receiver = receiver;
        this.sender = sender;
    }

    /**
     * Received advert packet.
     *
     * @param payload the VRRP message
     * @param ttl the TTL or hop limit on arrival, or -1 if the kernel did not report it
     */
    record Packet(byte[] payload, IpAddress source, IpAddress destination, int ttl) {}

    /**
     * Opens both sockets.
     *
     * @throws SystemCallException with EPERM if CAP_NET_RAW is missing, or EADDRNOTAVAIL if the
     *     source address is neither local nor borrowed
     */
    static AdvertSocket open(AdvertPath path) throws SystemCallException {
        RawSocket receiver = RawSocket.open(path.family(), RawSocket.SOCK_RAW, PROTOCOL_VRRP);
        try {
            configureReceiver(path, receiver);
            return new AdvertSocket(path, receiver, openSender(path));
        } catch (SystemCallException e) {
            receiver.close();
            throw e;
        }
    }

    /** Opens a send-only socket. */
    private static RawSocket openSender(AdvertPath path) throws SystemCallException {
        RawSocket sender = RawSocket.open(path.family(), RawSocket.SOCK_RAW, PROTOCOL_VRRP);
        try {
            sender.filter(BpfProgram.dropAll());
            sender.option(SOL_SOCKET, SO_PRIORITY, TC_PRIO_CONTROL);
            if (path.v6() && path.borrowed()) {
                // keepalived instead assigns the address to both interfaces, which then both
                // answer for it.
                sender.option(IPPROTO_IPV6, IPV6_FREEBIND, 1);
            }
            sender.bind(SocketAddresses.inet(path.source(), path.scope()));
            if (path.v6()) {
                sender.option(IPPROTO_IPV6, IPV6_TCLASS, TOS_CONTROL);
                sender.option(IPPROTO_IPV6, IPV6_UNICAST_HOPS, path.unicastTtl());
                sender.option(IPPROTO_IPV6, IPV6_MULTICAST_HOPS, TTL);
                sender.option(IPPROTO_IPV6, IPV6_MULTICAST_LOOP, 0);
                sender.option(IPPROTO_IPV6, IPV6_MULTICAST_IF, path.linkIndex());
            } else {
                sender.option(IPPROTO_IP, IP_TOS, TOS_CONTROL);
                // The kernel rejects 0.
                sender.option(IPPROTO_IP, IP_TTL, Math.max(1, path.unicastTtl()));
                sender.option(IPPROTO_IP, IP_MULTICAST_TTL, TTL);
                sender.option(IPPROTO_IP, IP_MULTICAST_LOOP, 0);
                sender.option(IPPROTO_IP, IP_MULTICAST_IF, membershipV4(path));
            }
            return sender;
        } catch (SystemCallException e) {
            sender.close();
            throw e;
        }
    }

    /** Opens a send-only socket that is connected to one destination. */
    static RawSocket openConnectedSender(AdvertPath path, IpAddress destination)
            throws SystemCallException {
        RawSocket sender = openSender(path);
        try {
            sender.connect(socketAddress(path, destination));
            return sender;
        } catch (SystemCallException e) {
            sender.close();
            throw e;
        }
    }

    private static void configureReceiver(AdvertPath path, RawSocket receiver)
            throws SystemCallException {
        boolean group = path.peers().isEmpty();
        if (path.v6()) {
            receiver.filter(BpfProgram.matchByte(VRID_OFFSET, path.virtualRouterId()));
            receiver.option(IPPROTO_IPV6, IPV6_RECVHOPLIMIT, 1);
            receiver.option(IPPROTO_IPV6, IPV6_RECVPKTINFO, 1);
            if (group) {
                receiver.option(IPPROTO_IPV6, IPV6_JOIN_GROUP, membershipV6(path));
            }
        } else {
            receiver.filter(
                    BpfProgram.matchByteAfterIpv4Header(VRID_OFFSET, path.virtualRouterId()));
            if (group) {
                receiver.option(IPPROTO_IP, IP_ADD_MEMBERSHIP, membershipV4(path));
            }
        }
        if (group) {
            receiver.option(SOL_SOCKET, SO_BINDTODEVICE, (path.device() + '\0').getBytes(UTF_8));
        } else {
            receiver.bind(SocketAddresses.inet(path.source(), path.scope()));
        }
    }

    /** Encodes {@code struct ipv6_mreq}. */
    private static byte[] membershipV6(AdvertPath path) {
        byte[] membership = new byte[IPV6_MREQ_BYTES];
        ByteBuffer.wrap(membership)
                .order(ByteOrder.nativeOrder())
                .put(path.group().toBytes())
                .putInt(path.linkIndex());
        return membership;
    }

    /** Encodes {@code struct ip_mreqn}. */
    private static byte[] membershipV4(AdvertPath path) {
        byte[] membership = new byte[IP_MREQN_BYTES];
        ByteBuffer.wrap(membership)
                .order(ByteOrder.nativeOrder())
                .put(path.group().toBytes())
                .put(path.source().toBytes())
                .putInt(path.linkIndex());
        return membership;
    }

    /** Returns the descriptor to poll. */
    int fd() {
        return receiver.fd();
    }

    /** Sends an advert, whose checksum must have been computed for this destination. */
    void send(byte[] advert, IpAddress destination) throws SystemCallException {
        sender.send(advert, socketAddress(path, destination));
    }

    private static byte[] socketAddress(AdvertPath path, IpAddress destination) {
        int scope = path.peers().isEmpty() ? path.linkIndex() : path.scope();
        return SocketAddresses.inet(destination, scope);
    }

    IpAddress source() {
        return path.source();
    }

    AdvertPath path() {
        return path;
    }

    /** Returns the next pending packet, if any. */
    Optional<Packet> receive() throws SystemCallException {
        return receiver.receive().map(path.v6() ? AdvertSocket::parseV6 : AdvertSocket::parseV4);
    }

    /** Strips the IP header, which raw IPv4 sockets include (raw(7)). */
    private static Packet parseV4(Datagram datagram) {
        byte[] packet = datagram.bytes();
        int headerBytes = (packet[0] & 0x0f) * 4;
        byte[] destination =
                Arrays.copyOfRange(packet, IPV4_DESTINATION_OFFSET, IPV4_DESTINATION_OFFSET + 4);
        return new Packet(
                Arrays.copyOfRange(packet, Math.min(headerBytes, packet.length), packet.length),
                datagram.senderIp(),
                IpAddress.ofBytes(destination),
                Byte.toUnsignedInt(packet[IPV4_TTL_OFFSET]));
    }

    private static Packet parseV6(Datagram datagram) {
        byte[] info = datagram.control(IPPROTO_IPV6, IPV6_PKTINFO);
        IpAddress destination =
                info.length < IPV6_BYTES
                        ? IpAddress.v6(0, 0)
                        : IpAddress.ofBytes(Arrays.copyOf(info, IPV6_BYTES));
        return new Packet(
                datagram.bytes(),
                datagram.senderIp(),
                destination,
                datagram.controlInt(IPPROTO_IPV6, IPV6_HOPLIMIT).orElse(-1));
    }

    @Override
    public void close() {
        receiver.close();
        sender.close();
    }
}
