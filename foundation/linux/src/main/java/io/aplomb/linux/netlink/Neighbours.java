package io.aplomb.linux.netlink;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.NetlinkReply.Attributes;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Client for the kernel's neighbour table, which ARP and IPv6 neighbour discovery fill
 * (rtnetlink(7)). Requires Linux 5.0. Not thread-safe. Changes require CAP_NET_ADMIN.
 */
public final class Neighbours implements Closeable {
    private static final int RTM_NEWNEIGH = 28;
    private static final int RTM_DELNEIGH = 29;
    private static final int RTM_GETNEIGH = 30;
    private static final int NDA_DST = 1;
    private static final int NDA_LLADDR = 2;
    private static final int NTF_USE = 1;
    private static final int NUD_NONE = 0;
    private static final int NUD_INCOMPLETE = 1;
    private static final int NUD_REACHABLE = 2;
    private static final int NUD_PERMANENT = 0x80;

    /** The size of {@code struct ndmsg}, and the offsets of its state and its flags. */
    private static final int NEIGHBOUR_BYTES = 12;

    private static final int STATE_OFFSET = 8;
    private static final int FLAGS_OFFSET = 10;

    /** The next hop to a destination: the destination itself, or a gateway. */
    private record Hop(int linkIndex, IpAddress address) {}

    private final NetlinkSocket socket;

    private Neighbours(NetlinkSocket socket) {
        this.socket = socket;
    }

    /** Opens an rtnetlink socket. */
    public static Neighbours open() throws SystemCallException {
        return new Neighbours(NetlinkSocket.open(Rtnetlink.NETLINK_ROUTE));
    }

    /**
     * Restarts the resolution of the next hop to a destination, if the kernel is waiting for a
     * reply. The next packet then sends a new request at once, instead of after the retransmission
     * time of one second. Queued packets are kept.
     *
     * @return whether the kernel was waiting
     * @throws SystemCallException with ENETUNREACH if there is no route, ENOENT if the hop has no
     *     entry, or EPERM, among others
     */
    public boolean restartResolution(IpAddress destination) throws SystemCallException {
        Optional<Hop> hop = nextHop(destination);
        if (hop.isEmpty() || entry(hop.get(), NUD_INCOMPLETE).isEmpty()) {
            return false;
        }
        socket.request(message(RTM_NEWNEIGH, Rtnetlink.NLM_F_REPLACE, hop.get(), 0));
        return true;
    }

    /**
     * Forgets what is known about a neighbour, and sends a request for it at once. A permanent
     * entry stays as it is.
     */
    public void resolveAgain(int linkIndex, IpAddress address) throws SystemCallException {
        Hop hop = new Hop(linkIndex, address);
        try {
            if (entry(hop, NUD_PERMANENT).isPresent()) {
                return;
            }
            socket.request(message(RTM_DELNEIGH, 0, hop, 0));
        } catch (SystemCallException failed) {
            requireAbsent(failed);
        }
        socket.request(message(RTM_NEWNEIGH, Rtnetlink.NLM_F_CREATE, hop, NTF_USE));
    }

    /** Returns the link-layer address of a neighbour, if that has answered a recent request. */
    public Optional<String> reachableAt(int linkIndex, IpAddress address)
            throws SystemCallException {
        try {
            return entry(new Hop(linkIndex, address), NUD_REACHABLE)
                    .flatMap(reply -> reply.body().attributes(NEIGHBOUR_BYTES).bytes(NDA_LLADDR))
                    .map(HexFormat.ofDelimiter(":")::formatHex);
        } catch (SystemCallException failed) {
            requireAbsent(failed);
            return Optional.empty();
        }
    }

    /** Returns the gateway of the route to a destination, if there is a route and it has one. */
    public Optional<IpAddress> gateway(IpAddress destination) {
        try {
            return nextHop(destination).map(Hop::address).filter(hop -> !hop.equals(destination));
        } catch (SystemCallException unreachable) {
            return Optional.empty();
        }
    }

    private static void requireAbsent(SystemCallException failed) throws SystemCallException {
        if (failed.errno() != SystemCallException.ENOENT) {
            throw failed;
        }
    }

    private Optional<Hop> nextHop(IpAddress destination) throws SystemCallException {
        byte[] header = new byte[Rtnetlink.ROUTE_BYTES];
        header[0] = family(destination);
        NetlinkMessage request =
                new NetlinkMessage(Rtnetlink.RTM_GETROUTE, Rtnetlink.NLM_F_ACK, header)
                        .attribute(Rtnetlink.RTA_DST, destination.toBytes());
        for (NetlinkReply reply : socket.request(request)) {
            if (reply.type() == Rtnetlink.RTM_NEWROUTE) {
                Attributes route = reply.body().attributes(Rtnetlink.ROUTE_BYTES);
                IpAddress address =
                        route.bytes(Rtnetlink.RTA_GATEWAY)
                                .map(IpAddress::ofBytes)
                                .orElse(destination);
                return route.number(Rtnetlink.RTA_OIF).map(index -> new Hop(index, address));
            }
        }
        return Optional.empty();
    }

    private Optional<NetlinkReply> entry(Hop hop, int state) throws SystemCallException {
        return socket.request(message(RTM_GETNEIGH, 0, hop, 0)).stream()
                .filter(reply -> reply.type() == RTM_NEWNEIGH)
                .filter(reply -> reply.body().shortAt(STATE_OFFSET) == state)
                .findFirst();
    }

    private static NetlinkMessage message(int type, int flags, Hop hop, int entryFlags) {
        byte[] header =
                ByteBuffer.allocate(NEIGHBOUR_BYTES)
                        .order(ByteOrder.nativeOrder())
                        .put(0, family(hop.address()))
                        .putInt(Integer.BYTES, hop.linkIndex())
                        .putShort(STATE_OFFSET, (short) NUD_NONE)
                        .put(FLAGS_OFFSET, (byte) entryFlags)
                        .array();
        return new NetlinkMessage(type, Rtnetlink.NLM_F_ACK | flags, header)
                .attribute(NDA_DST, hop.address().toBytes());
    }

    private static byte family(IpAddress address) {
        return (byte) (address.v6() ? SocketAddresses.AF_INET6 : SocketAddresses.AF_INET);
    }

    @Override
    public void close() {
        socket.close();
    }
}
