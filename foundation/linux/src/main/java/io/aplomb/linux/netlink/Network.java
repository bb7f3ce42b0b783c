package io.aplomb.linux.netlink;

import io.aplomb.linux.SystemCallException;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Client for listing and changing links and addresses (rtnetlink(7)). Each call waits for the
 * kernel's reply, which is immediate. Not thread-safe. Changes require CAP_NET_ADMIN.
 */
public final class Network implements Closeable {

    private final NetlinkSocket socket;

    private Network(NetlinkSocket socket) {
        this.socket = socket;
    }

    /** Opens an rtnetlink socket. */
    public static Network open() throws SystemCallException {
        return new Network(NetlinkSocket.open(Rtnetlink.NETLINK_ROUTE));
    }

    /** Returns all interfaces. */
    public List<Link> links() throws SystemCallException {
        List<Link> links = new ArrayList<>();
        NetlinkMessage request =
                new NetlinkMessage(
                        Rtnetlink.RTM_GETLINK,
                        Rtnetlink.NLM_F_DUMP,
                        new byte[Rtnetlink.LINK_BYTES]);
        for (NetlinkReply message : execute(request)) {
            if (message.type() == Rtnetlink.RTM_NEWLINK) {
                links.add(Link.of(message.body()));
            }
        }
        return links;
    }

    /** Returns the named interface, if it exists. */
    public Optional<Link> link(String name) throws SystemCallException {
        return links().stream().filter(link -> link.name().equals(name)).findFirst();
    }

    /** Returns the addresses of all interfaces. */
    public List<InterfaceAddress> addresses() throws SystemCallException {
        List<InterfaceAddress> addresses = new ArrayList<>();
        NetlinkMessage request =
                new NetlinkMessage(
                        Rtnetlink.RTM_GETADDR,
                        Rtnetlink.NLM_F_DUMP,
                        new byte[Rtnetlink.ADDRESS_BYTES]);
        for (NetlinkReply message : execute(request)) {
            if (message.type() == Rtnetlink.RTM_NEWADDR) {
                InterfaceAddress.of(message.body()).ifPresent(addresses::add);
            }
        }
        return addresses;
    }

    /**
     * Adds an address or renews an existing one.
     *
     * @param lifetimeS seconds after which the kernel removes the address, or 0 for never
     * @throws SystemCallException with ENODEV, EPERM or EADDRNOTAVAIL, among others
     */
    public void setAddress(InterfaceAddress address, AddressOptions options, long lifetimeS)
            throws SystemCallException {
        execute(AddressCodec.set(address, options, lifetimeS));
    }

    /** Removes an address. Succeeds if it is already absent. */
    public void removeAddress(InterfaceAddress address) throws SystemCallException {
        try {
            execute(AddressCodec.remove(address));
        } catch (SystemCallException e) {
            if (e.errno() != SystemCallException.EADDRNOTAVAIL
                    && e.errno() != SystemCallException.ENODEV) {
                throw e;
            }
        }
    }

    /**
     * Creates a macvlan interface with its own MAC address on a base interface, and brings it up.
     */
    public void addMacvlan(String name, int baseIndex, byte[] mac) throws SystemCallException {
        NetlinkMessage message =
                new NetlinkMessage(
                                Rtnetlink.RTM_NEWLINK,
                                Rtnetlink.NLM_F_ACK | Rtnetlink.NLM_F_CREATE | Rtnetlink.NLM_F_EXCL,
                                linkHeader(0, Rtnetlink.IFF_UP, Rtnetlink.IFF_UP))
                        .attribute(Rtnetlink.IFLA_IFNAME, name)
                        .attribute(Rtnetlink.IFLA_LINK, baseIndex)
                        .attribute(Rtnetlink.IFLA_ADDRESS, mac);
        int info = message.beginNested(Rtnetlink.IFLA_LINKINFO);
        message.attribute(Rtnetlink.IFLA_INFO_KIND, "macvlan");
        int data = message.beginNested(Rtnetlink.IFLA_INFO_DATA);
        message.attribute(Rtnetlink.IFLA_MACVLAN_MODE, Rtnetlink.MACVLAN_MODE_PRIVATE);
        execute(message.endNested(data).endNested(info));
    }

    /** Removes an interface. */
    public void removeLink(int index) throws SystemCallException {
        execute(
                new NetlinkMessage(
                        Rtnetlink.RTM_DELLINK, Rtnetlink.NLM_F_ACK, linkHeader(index, 0, 0)));
    }

    private static byte[] linkHeader(int index, int flags, int change) {
        return ByteBuffer.allocate(Rtnetlink.LINK_BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(0)
                .putInt(index)
                .putInt(flags)
                .putInt(change)
                .array();
    }

    private List<NetlinkReply> execute(NetlinkMessage message) throws SystemCallException {
        return socket.request(message);
    }

    @Override
    public void close() {
        socket.close();
    }
}
