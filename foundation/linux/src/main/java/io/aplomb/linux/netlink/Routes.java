package io.aplomb.linux.netlink;

import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;

/**
 * Client for listing and changing routes (rtnetlink(7)). Each call waits for the kernel's reply,
 * which is immediate. Not thread-safe. Changes require CAP_NET_ADMIN.
 */
public final class Routes implements Closeable {

    private static final int SCOPE_ANY = 255;

    private final NetlinkSocket socket;

    private Routes(NetlinkSocket socket) {
        this.socket = socket;
    }

    /** Opens an rtnetlink socket. */
    public static Routes open() throws SystemCallException {
        return new Routes(NetlinkSocket.open(Rtnetlink.NETLINK_ROUTE));
    }

    /**
     * Adds a route ahead of existing routes to the same destination.
     *
     * @param append whether to add it after them instead
     * @return false if an identical route exists
     * @throws SystemCallException with ENETUNREACH, ENETDOWN, ENODEV or EINVAL, among others
     */
    public boolean add(Route route, boolean append) throws SystemCallException {
        int flags =
                Rtnetlink.NLM_F_ACK
                        | Rtnetlink.NLM_F_CREATE
                        | (append ? Rtnetlink.NLM_F_APPEND : 0);
        try {
            socket.request(RouteCodec.message(Rtnetlink.RTM_NEWROUTE, flags, route));
            return true;
        } catch (SystemCallException e) {
            if (e.errno() == SystemCallException.EEXIST) {
                return false;
            }
            throw e;
        }
    }

    /** Removes a route. Succeeds if it is already absent. */
    public void remove(Route route) throws SystemCallException {
        try {
            socket.request(RouteCodec.message(Rtnetlink.RTM_DELROUTE, Rtnetlink.NLM_F_ACK, route));
        } catch (SystemCallException e) {
            if (e.errno() != SystemCallException.ESRCH && e.errno() != SystemCallException.ENODEV) {
                throw e;
            }
        }
    }

    /** Removes the first route with this key, regardless of its next hops. */
    public void remove(RouteKey key) throws SystemCallException {
        remove(new Route(key, SCOPE_ANY, null, 0, List.of()));
    }

    /** Returns the routes of a protocol from all tables. */
    public List<RouteKey> list(int protocol) throws SystemCallException {
        List<RouteKey> keys = new ArrayList<>();
        for (int family : new int[] {SocketAddresses.AF_INET, SocketAddresses.AF_INET6}) {
            byte[] header = new byte[Rtnetlink.ROUTE_BYTES];
            header[0] = (byte) family;
            NetlinkMessage request =
                    new NetlinkMessage(Rtnetlink.RTM_GETROUTE, Rtnetlink.NLM_F_DUMP, header);
            for (NetlinkReply message : socket.request(request)) {
                if (message.type() == Rtnetlink.RTM_NEWROUTE) {
                    RouteCodec.key(message.body())
                            .filter(key -> key.protocol() == protocol)
                            .ifPresent(keys::add);
                }
            }
        }
        return keys;
    }

    @Override
    public void close() {
        socket.close();
    }
}
