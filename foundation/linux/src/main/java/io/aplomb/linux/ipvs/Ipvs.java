package io.aplomb.linux.ipvs;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.NetlinkMessage;
import io.aplomb.linux.netlink.NetlinkReply;
import io.aplomb.linux.netlink.NetlinkSocket;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Client for the kernel's IPVS table of virtual services and real servers. Each call waits for the kernel's reply, which is immediate. Not thread-safe. Requires CAP_NET_ADMIN. */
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
            int family = GenericFamily.number(socket, NAME);
            return Optional.of(new Ipvs(socket, new IpvsCodec(family)));
        } catch (SystemCallException refused) {
            socket.close();
            if (refused.errno() == SystemCallException.ENOENT) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    /** Returns all services. */
    public List<IpvsService> services() throws SystemCallException {
        List<IpvsService> services = new ArrayList<>();
        for (NetlinkReply reply :
                socket.ask(codec.command(IpvsCodec.GET_SERVICE, IpvsCodec.DUMP))) {
            IpvsCodec.readService(reply.body().attributes(IpvsCodec.HEADER_BYTES))
                    .ifPresent(services::add);
        }
        return services;
    }

    /** Returns the real servers of a service. */
    public List<IpvsDestination> destinations(IpvsService of) throws SystemCallException {
        List<IpvsDestination> destinations = new ArrayList<>();
        NetlinkMessage question = codec.service(IpvsCodec.GET_DESTINATION, IpvsCodec.DUMP, of);
        for (NetlinkReply reply : socket.ask(question)) {
            IpvsCodec.readDestination(
                            reply.body().attributes(IpvsCodec.HEADER_BYTES), of.key().v6())
                    .ifPresent(destinations::add);
        }
        return destinations;
    }

    /** Adds a service. Fails with EEXIST if it exists. */
    public void add(IpvsService service) throws SystemCallException {
        ask(codec.service(IpvsCodec.NEW_SERVICE, IpvsCodec.ACKNOWLEDGE, service));
    }

    /** Updates the settings of a service. Fails with ESRCH if it does not exist. */
    public void change(IpvsService service) throws SystemCallException {
        ask(codec.service(IpvsCodec.SET_SERVICE, IpvsCodec.ACKNOWLEDGE, service));
    }

    /** Removes a service and its real servers. Fails with ESRCH if it does not exist. */
    public void remove(IpvsService service) throws SystemCallException {
        ask(codec.service(IpvsCodec.DELETE_SERVICE, IpvsCodec.ACKNOWLEDGE, service));
    }

    /** Adds a real server. Fails with EEXIST if it exists. */
    public void add(IpvsService to, IpvsDestination destination) throws SystemCallException {
        ask(codec.destination(IpvsCodec.NEW_DESTINATION, to, destination));
    }

    /** Updates a real server. Fails with ENOENT if it does not exist. */
    public void change(IpvsService of, IpvsDestination destination) throws SystemCallException {
        ask(codec.destination(IpvsCodec.SET_DESTINATION, of, destination));
    }

    /** Removes a real server, which stops forwarding for its connections. Fails with ENOENT if it does not exist. */
    public void remove(IpvsService from, IpvsDestination destination) throws SystemCallException {
        ask(codec.destination(IpvsCodec.DELETE_DESTINATION, from, destination));
    }

    /** Removes all services, including those of other programs. */
    public void flush() throws SystemCallException {
        ask(codec.command(IpvsCodec.FLUSH, IpvsCodec.ACKNOWLEDGE));
    }

    private void ask(NetlinkMessage message) throws SystemCallException {
        List<NetlinkReply> _ = socket.ask(message);
    }

    @Override
    public void close() {
        socket.close();
    }
}
