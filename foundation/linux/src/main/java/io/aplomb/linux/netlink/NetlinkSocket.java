package io.aplomb.linux.netlink;

import io.aplomb.linux.Datagram;
import io.aplomb.linux.Poller;
import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Request-reply socket for one netlink family (netlink(7)). Each request waits for the kernel's
 * reply, which is immediate. Internal to this module. Not thread-safe.
 */
public final class NetlinkSocket implements Closeable {

    /** Reply timeout, far longer than the kernel needs. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final RawSocket socket;
    private final Poller poller;
    private int sequence;

    private NetlinkSocket(RawSocket socket, Poller poller) {
        this.socket = socket;
        this.poller = poller;
    }

    /**
     * Opens a socket for a netlink family.
     *
     * @param protocol a family such as NETLINK_ROUTE
     */
    public static NetlinkSocket open(int protocol) throws SystemCallException {
        RawSocket socket = RawSocket.open(SocketAddresses.AF_NETLINK, RawSocket.SOCK_RAW, protocol);
        try {
            socket.bind(SocketAddresses.netlink(0));
            return new NetlinkSocket(socket, Poller.open());
        } catch (SystemCallException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Sends a request and returns all its replies.
     *
     * @param message a message that requests a dump or an acknowledgement
     * @throws SystemCallException with the errno from the kernel's reply
     */
    public List<NetlinkReply> request(NetlinkMessage message) throws SystemCallException {
        sequence++;
        socket.send(message.encode(sequence), SocketAddresses.netlink(0));
        List<NetlinkReply> replies = new ArrayList<>();
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (System.nanoTime() < deadlineNs) {
            Optional<Datagram> next = socket.receive();
            if (next.isEmpty()) {
                poller.await(List.of(socket.fd()), TIMEOUT_NS);
                continue;
            }
            for (NetlinkReply reply : NetlinkReply.parse(next.get().bytes())) {
                if (reply.sequence() != sequence) {
                    continue;
                }
                switch (reply.type()) {
                    case Rtnetlink.NLMSG_DONE -> {
                        return replies;
                    }
                    case Rtnetlink.NLMSG_ERROR -> {
                        int errno = -reply.body().intAt(0);
                        if (errno != 0) {
                            throw new SystemCallException("netlink", errno);
                        }
                        return replies;
                    }
                    default -> replies.add(reply);
                }
            }
        }
        throw new SystemCallException("netlink", SystemCallException.EAGAIN);
    }

    @Override
    public void close() {
        poller.close();
        socket.close();
    }
}
