package io.aplomb.linux.netlink;

import io.aplomb.linux.SystemCallException;
import java.io.Closeable;
import java.util.function.Predicate;

/** Client for the kernel's connection tracking table. Each call waits for the kernel's reply. Not thread-safe. Requires CAP_NET_ADMIN. */
public final class Flows implements Closeable {

    private static final int NETLINK_NETFILTER = 12;

    private final NetlinkSocket socket;

    private Flows(NetlinkSocket socket) {
        this.socket = socket;
    }

    /** Opens a ctnetlink socket. @throws SystemCallException with EPROTONOSUPPORT if the kernel lacks netfilter */
    public static Flows open() throws SystemCallException {
        return new Flows(NetlinkSocket.open(NETLINK_NETFILTER));
    }

    /** Deletes the matching entries, so that their next packets count as new connections. @return the number of entries deleted @throws SystemCallException with EOPNOTSUPP or EINVAL if the kernel cannot list entries */
    public int forget(boolean v6, Predicate<Flow> which) throws SystemCallException {
        int forgotten = 0;
        for (NetlinkReply reply : socket.ask(FlowCodec.dump(v6))) {
            if (FlowCodec.flow(reply.body()).filter(which).isPresent() && forget(v6, reply)) {
                forgotten++;
            }
        }
        return forgotten;
    }

    private boolean forget(boolean v6, NetlinkReply told) throws SystemCallException {
        try {
            var _ = socket.ask(FlowCodec.delete(v6, told.body()));
            return true;
        } catch (SystemCallException refused) {
            if (refused.errno() == SystemCallException.ENOENT) {
                return false;
            }
            throw refused;
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
