package io.aplomb.linux.netlink;

import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The TCP sockets of all processes in this network namespace (sock_diag(7)). Thread-safe. */
public final class TcpSockets {
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final int SOCK_DIAG_BY_FAMILY = 20;
    private static final int SOCK_DESTROY = 21;
    private static final byte IPPROTO_TCP = 6;
    private static final int ESTALE = 116;

    /** Every state but TIME_WAIT, in which a socket has no process. */
    private static final int STATES = ~(1 << 6);

    // The layouts of struct inet_diag_req_v2, inet_diag_sockid and inet_diag_msg.
    private static final int REQUEST_BYTES = 56;
    private static final int ID_BYTES = 48;
    private static final int ID_OFFSET = 4;
    private static final int PEER_OFFSET = 24;
    private static final int INODE_OFFSET = 68;

    private TcpSockets() {}

    /**
     * Aborts sockets: the process receives ECONNABORTED, and the peer is sent a reset.
     *
     * @param inodes the inode numbers of the candidates
     * @param peers selects among them; a listening socket has the wildcard address
     * @throws SystemCallException with EPERM if CAP_NET_ADMIN is missing, or EOPNOTSUPP if the
     *     kernel lacks CONFIG_INET_DIAG_DESTROY
     */
    public static void abort(Set<Long> inodes, Predicate<InetAddress> peers) throws IOException {
        abortAll(
                socket ->
                        inodes.contains(
                                Integer.toUnsignedLong(
                                        socket.order(ByteOrder.nativeOrder())
                                                .getInt(INODE_OFFSET))),
                peers);
    }

    /** Like {@link #abort}, for the sockets that have a local port. */
    public static void abortOnPort(int port, Predicate<InetAddress> peers) throws IOException {
        abortAll(socket -> Short.toUnsignedInt(socket.getShort(ID_OFFSET)) == port, peers);
    }

    /** Like {@link #abort}, for the sockets that are connected to one of some ports. */
    public static void abortToPorts(Set<Integer> ports, Predicate<InetAddress> peers)
            throws IOException {
        abortAll(
                socket ->
                        ports.contains(
                                Short.toUnsignedInt(socket.getShort(ID_OFFSET + Short.BYTES))),
                peers);
    }

    private static void abortAll(Predicate<ByteBuffer> candidates, Predicate<InetAddress> peers)
            throws IOException {
        try (NetlinkSocket netlink = NetlinkSocket.open(NETLINK_SOCK_DIAG)) {
            for (int family : List.of(SocketAddresses.AF_INET, SocketAddresses.AF_INET6)) {
                int peerEnd = PEER_OFFSET + (family == SocketAddresses.AF_INET ? 4 : 16);
                var dump =
                        new NetlinkMessage(
                                SOCK_DIAG_BY_FAMILY, Rtnetlink.NLM_F_DUMP, request(family).array());
                for (NetlinkReply reply : netlink.request(dump)) {
                    byte[] socket = reply.body().toArray();
                    InetAddress peer =
                            InetAddress.getByAddress(
                                    Arrays.copyOfRange(socket, PEER_OFFSET, peerEnd));
                    if (candidates.test(ByteBuffer.wrap(socket)) && peers.test(peer)) {
                        destroy(netlink, request(family).put(socket, ID_OFFSET, ID_BYTES).array());
                    }
                }
            }
        }
    }

    private static void destroy(NetlinkSocket netlink, byte[] request) throws SystemCallException {
        try {
            netlink.request(new NetlinkMessage(SOCK_DESTROY, Rtnetlink.NLM_F_ACK, request));
        } catch (SystemCallException failed) {
            boolean closed =
                    failed.errno() == SystemCallException.ENOENT || failed.errno() == ESTALE;
            if (!closed) {
                throw failed;
            }
        }
    }

    /** Returns a request, positioned at the identity of the socket. */
    private static ByteBuffer request(int family) {
        return ByteBuffer.allocate(REQUEST_BYTES)
                .order(ByteOrder.nativeOrder())
                .put((byte) family)
                .put(IPPROTO_TCP)
                .putShort((short) 0)
                .putInt(STATES);
    }
}
