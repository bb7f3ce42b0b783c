package io.aplomb.linux.netlink;

import io.aplomb.linux.SystemCallException;
import java.io.Closeable;
import java.util.function.Predicate;

/**
 * Client for the kernel's connection tracking table. Each call waits for the kernel's reply. Not
 * thread-safe. Requires CAP_NET_ADMIN.
 */
public final class ConntrackTable implements Closeable {

    private static final int NETLINK_NETFILTER = 12;

    private final NetlinkSocket socket;

    private ConntrackTable(NetlinkSocket socket) {
        this.socket = socket;
    }

    /**
     * Opens a ctnetlink socket.
     *
     * @throws SystemCallException with EPROTONOSUPPORT if the kernel lacks netfilter
     */
    public static ConntrackTable open() throws SystemCallException {
        return new ConntrackTable(NetlinkSocket.open(NETLINK_NETFILTER));
    }

    /**
     * Deletes the matching entries, so that their next packets count as new connections.
     *
     * @return the number of entries deleted
     * @throws SystemCallException with EOPNOTSUPP or EINVAL if the kernel cannot list entries
     */
    public int delete(boolean v6, Predicate<Flow> filter) throws SystemCallException {
        int deleted = 0;
        for (NetlinkReply reply : socket.request(FlowCodec.dump(v6))) {
            if (FlowCodec.flow(reply.body()).filter(filter).isPresent() && delete(v6, reply)) {
                deleted++;
            }
        }
        return deleted;
    }

    private boolean delete(boolean v6, NetlinkReply entry) throws SystemCallException {
        try {
            socket.request(FlowCodec.delete(v6, entry.body()));
            return true;
        } catch (SystemCallException e) {
            if (e.errno() == SystemCallException.ENOENT) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
