package io.aplomb.linux;

import io.aplomb.base.net.IpAddress;
import java.io.Closeable;

/**
 * Packet socket that sends gratuitous ARP and neighbour advertisements (packet(7)). Not
 * thread-safe. Requires CAP_NET_RAW.
 */
public final class FrameSocket implements Closeable {

    private static final byte[] BROADCAST = {-1, -1, -1, -1, -1, -1};

    private final RawSocket socket;

    private FrameSocket(RawSocket socket) {
        this.socket = socket;
    }

    /** Opens a send-only socket. */
    public static FrameSocket open() throws SystemCallException {
        // With protocol 0 the kernel delivers no frames to the socket.
        RawSocket socket = RawSocket.open(SocketAddresses.AF_PACKET, RawSocket.SOCK_RAW, 0);
        try {
            socket.filter(BpfProgram.dropAll());
        } catch (SystemCallException e) {
            socket.close();
            throw e;
        }
        return new FrameSocket(socket);
    }

    /**
     * Announces that an address is now at this MAC address.
     *
     * @param router whether this machine forwards IPv6
     */
    public void announce(int linkIndex, IpAddress address, byte[] mac, boolean router)
            throws SystemCallException {
        int etherType =
                address.v6() ? AnnouncementFrames.ETHERTYPE_IPV6 : AnnouncementFrames.ETHERTYPE_ARP;
        socket.send(
                AnnouncementFrames.frame(address, mac, router),
                SocketAddresses.packet(linkIndex, etherType, BROADCAST));
    }

    @Override
    public void close() {
        socket.close();
    }
}
