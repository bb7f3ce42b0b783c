package io.aplomb.linux.nftables;

import io.aplomb.linux.Datagram;
import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.NetlinkMessage;
import io.aplomb.linux.netlink.NetlinkReply;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Client that applies changes to the kernel's nftables ruleset. The kernel processes each batch
 * synchronously. Not thread-safe. Requires CAP_NET_ADMIN.
 */
public final class NfTables implements Closeable {

    private static final int NETLINK_NETFILTER = 12;
    private static final int SOL_SOCKET = 1;

    /** Allows a buffer above the system limit. Requires CAP_NET_ADMIN. */
    private static final int SO_SNDBUFFORCE = 32;

    private static final int SO_RCVBUFFORCE = 33;

    /** A batch of ten thousand elements takes about one megabyte. */
    private static final int BUFFER_BYTES = 16 * 1024 * 1024;

    private static final int ERROR = 2;

    // NFT_MSG_GETGEN in its subsystem, and NFTA_GEN_ID.
    private static final int GET_GENERATION = 10 << 8 | 16;
    private static final int GENERATION_ID = 1;

    private final RawSocket socket;
    private int sequence;

    private NfTables(RawSocket socket) {
        this.socket = socket;
    }

    /**
     * Opens a netfilter netlink socket.
     *
     * @throws SystemCallException with EPROTONOSUPPORT if the kernel lacks netfilter
     */
    public static NfTables open() throws SystemCallException {
        RawSocket socket =
                RawSocket.open(SocketAddresses.AF_NETLINK, RawSocket.SOCK_RAW, NETLINK_NETFILTER);
        try {
            socket.bind(SocketAddresses.netlink(0));
            enlargeBuffers(socket);
            NfTables tables = new NfTables(socket);
            int _ = tables.generation(); // fails without the capability
            return tables;
        } catch (SystemCallException e) {
            socket.close();
            throw e;
        }
    }

    /** Root in a user namespace keeps the usual buffers, which suffice for small batches. */
    private static void enlargeBuffers(RawSocket socket) throws SystemCallException {
        try {
            socket.option(SOL_SOCKET, SO_SNDBUFFORCE, BUFFER_BYTES);
            socket.option(SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_BYTES);
        } catch (SystemCallException refused) {
            if (refused.errno() != SystemCallException.EPERM) {
                throw refused;
            }
        }
    }

    /** Returns the generation of the ruleset, which each batch of any program increases by one. */
    public int generation() throws SystemCallException {
        sequence++;
        socket.send(
                new NetlinkMessage(GET_GENERATION, 0, Batch.header(0, 0)).encode(sequence),
                SocketAddresses.netlink(0));
        NetlinkReply reply = NetlinkReply.parse(socket.receive().orElseThrow().bytes()).getFirst();
        if (reply.type() == ERROR) {
            throw new SystemCallException("nftables", -reply.body().intAt(0));
        }
        return ByteBuffer.wrap(
                        reply.body().attributes(Integer.BYTES).bytes(GENERATION_ID).orElseThrow())
                .getInt();
    }

    /**
     * Applies a batch atomically.
     *
     * @throws SystemCallException naming the first rejected change: ENOENT for a missing object,
     *     EOPNOTSUPP for an unsupported expression, EPERM if CAP_NET_ADMIN is missing
     */
    public void apply(Batch batch) throws SystemCallException {
        if (batch.isEmpty()) {
            return;
        }
        int first = sequence + 1;
        sequence = first + batch.count() + 1;
        socket.send(batch.encode(first), SocketAddresses.netlink(0));
        SystemCallException firstError = null;
        // The kernel queued its replies before send returned. It replies only to messages that
        // failed.
        for (Optional<Datagram> next = socket.receive();
                next.isPresent();
                next = socket.receive()) {
            for (NetlinkReply reply : NetlinkReply.parse(next.get().bytes())) {
                if (reply.type() == ERROR && reply.body().intAt(0) != 0 && firstError == null) {
                    firstError =
                            new SystemCallException(
                                    "nftables: " + batch.describe(reply, first),
                                    -reply.body().intAt(0));
                }
            }
        }
        if (firstError != null) {
            throw firstError;
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
