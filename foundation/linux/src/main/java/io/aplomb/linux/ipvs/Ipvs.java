package io.aplomb.linux.ipvs;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.NetlinkMessage;
import io.aplomb.linux.netlink.NetlinkReply;
import io.aplomb.linux.netlink.NetlinkSocket;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Client for the kernel's IPVS table of virtual services and real servers. Each call waits for the
 * kernel's reply, which is immediate. Not thread-safe. Requires CAP_NET_ADMIN.
 */
public final class Ipvs implements Closeable {

    private static final String NAME = "IPVS";

    private final NetlinkSocket socket;
    private final IpvsCodec codec;

    private Ipvs(NetlinkSocket socket, IpvsCodec codec) {
        this.socket = socket;
        this.codec = codec;
    }

    /** Connects to IPVS. Returns empty if IPVS is neither built in nor loadable as a module. */
    public static Optional<Ipvs> open() throws SystemCallException {
        NetlinkSocket socket = NetlinkSocket.open(GenericFamily.NETLINK_GENERIC);
        try {
            int family = GenericFamily.resolve(socket, NAME);
            return Optional.of(new Ipvs(socket, new IpvsCodec(family)));
        } catch (SystemCallException e) {
            socket.close();
            if (e.errno() == SystemCallException.ENOENT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns all services. */
    public List<IpvsService> services() throws SystemCallException {
        List<IpvsService> services = new ArrayList<>();
        for (NetlinkReply reply :
                socket.request(codec.command(IpvsCodec.GET_SERVICE, IpvsCodec.DUMP))) {
            IpvsCodec.readService(reply.body().attributes(IpvsCodec.HEADER_BYTES))
                    .ifPresent(services::add);
        }
        return services;
    }

    /** Returns the real servers of a service. */
    public List<IpvsDestination> destinations(IpvsService service) throws SystemCallException {
        List<IpvsDestination> destinations = new ArrayList<>();
        NetlinkMessage request = codec.service(IpvsCodec.GET_DESTINATION, IpvsCodec.DUMP, service);
        for (NetlinkReply reply : socket.request(request)) {
            IpvsCodec.readDestination(
                            reply.body().attributes(IpvsCodec.HEADER_BYTES), service.key().v6())
                    .ifPresent(destinations::add);
        }
        return destinations;
    }

    /** Adds a service. Fails with EEXIST if it exists. */
    public void add(IpvsService service) throws SystemCallException {
        execute(codec.service(IpvsCodec.NEW_SERVICE, IpvsCodec.ACKNOWLEDGE, service));
    }

    /** Updates the settings of a service. Fails with ESRCH if it does not exist. */
    public void change(IpvsService service) throws SystemCallException {
        execute(codec.service(IpvsCodec.SET_SERVICE, IpvsCodec.ACKNOWLEDGE, service));
    }

    /** Removes a service and its real servers. Fails with ESRCH if it does not exist. */
    public void remove(IpvsService service) throws SystemCallException {
        execute(codec.service(IpvsCodec.DELETE_SERVICE, IpvsCodec.ACKNOWLEDGE, service));
    }

    /** Adds a real server. Fails with EEXIST if it exists. */
    public void add(IpvsService service, IpvsDestination destination) throws SystemCallException {
        execute(codec.destination(IpvsCodec.NEW_DESTINATION, service, destination));
    }

    /** Updates a real server. Fails with ENOENT if it does not exist. */
    public void change(IpvsService service, IpvsDestination destination)
            throws SystemCallException {
        execute(codec.destination(IpvsCodec.SET_DESTINATION, service, destination));
    }

    /**
     * Removes a real server, which stops forwarding for its connections. Fails with ENOENT if it
     * does not exist.
     */
    public void remove(IpvsService service, IpvsDestination destination)
            throws SystemCallException {
        execute(codec.destination(IpvsCodec.DELETE_DESTINATION, service, destination));
    }

    /** Removes all services, including those of other programs. */
    public void flush() throws SystemCallException {
        execute(codec.command(IpvsCodec.FLUSH, IpvsCodec.ACKNOWLEDGE));
    }

    private void execute(NetlinkMessage message) throws SystemCallException {
        socket.request(message);
    }

    @Override
    public void close() {
        socket.close();
    }
}
