package io.aplomb.linux.netlink;

import io.aplomb.linux.BpfProgram;
import io.aplomb.linux.Datagram;
import io.aplomb.linux.Poller;
import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.NetlinkReply.Body;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Subscription to fork, exec and exit events from the kernel's process connector ({@code
 * <linux/cn_proc.h>}, Documentation/driver-api/connector.rst). The connector exists only in the
 * initial network, PID and user namespaces. Not thread-safe.
 *
 * <p>An event is a netlink message with a {@code struct cn_msg} and a {@code struct proc_event}. A
 * socket filter drops thread events in the kernel.
 */
public final class ProcessEvents implements Closeable {

    private static final int NETLINK_CONNECTOR = 11;
    private static final int CN_IDX_PROC = 1;
    private static final int CN_VAL_PROC = 1;
    private static final int PROC_CN_MCAST_LISTEN = 1;
    private static final int PROC_CN_MCAST_IGNORE = 2;

    private static final int CONNECTOR_BYTES = 20;
    private static final int EVENT_OFFSET = CONNECTOR_BYTES;

    /**
     * Offset of the event-specific data, after {@code what}, {@code cpu} and {@code timestamp_ns}.
     */
    private static final int DATA_OFFSET = EVENT_OFFSET + 16;

    private static final int EVENT_BYTES = DATA_OFFSET + 8;
    private static final int CHILD_OFFSET = DATA_OFFSET + 8;

    private static final int ACK = 0;
    private static final int FORK = 0x0000_0001;
    private static final int EXEC = 0x0000_0002;
    private static final int NAME = 0x0000_0200;
    private static final int EXIT = 0x8000_0000;

    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUF = 8;
    private static final int SO_RCVBUFFORCE = 33;

    /** Holds a few thousand events while the reading thread is not scheduled. */
    private static final int BUFFER_BYTES = 1 << 20;

    /** The kernel normally replies before the request returns; the margin is for a busy machine. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final RawSocket socket;

    private ProcessEvents(RawSocket socket) {
        this.socket = socket;
    }

    /**
     * Subscribes to events.
     *
     * @throws SystemCallException with EPERM if CAP_NET_ADMIN is missing; with ECONNREFUSED,
     *     EPROTONOSUPPORT or EAGAIN outside the initial namespaces or if the kernel lacks the
     *     connector
     */
    public static ProcessEvents open() throws SystemCallException {
        RawSocket socket =
                RawSocket.open(SocketAddresses.AF_NETLINK, RawSocket.SOCK_DGRAM, NETLINK_CONNECTOR);
        try {
            socket.filter(processesOnly());
            enlarge(socket);
            socket.bind(SocketAddresses.netlink(CN_IDX_PROC));
            socket.send(request(PROC_CN_MCAST_LISTEN), SocketAddresses.netlink(0));
            awaitAck(socket);
            return new ProcessEvents(socket);
        } catch (SystemCallException e) {
            socket.close();
            throw e;
        }
    }

    private static void enlarge(RawSocket socket) throws SystemCallException {
        try {
            socket.option(SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_BYTES);
        } catch (SystemCallException notPermitted) {
            socket.option(SOL_SOCKET, SO_RCVBUF, BUFFER_BYTES);
        }
    }

    /**
     * Returns a filter for events whose thread ID equals the process ID, which excludes secondary
     * threads.
     */
    private static BpfProgram processesOnly() {
        int header = NetlinkMessage.HEADER_BYTES;
        return BpfProgram.equalPairs(
                header + EVENT_OFFSET,
                ACK,
                List.of(
                        new BpfProgram.Pair(inNetworkOrder(FORK), header + CHILD_OFFSET),
                        new BpfProgram.Pair(inNetworkOrder(EXEC), header + DATA_OFFSET),
                        new BpfProgram.Pair(inNetworkOrder(NAME), header + DATA_OFFSET),
                        new BpfProgram.Pair(inNetworkOrder(EXIT), header + DATA_OFFSET)));
    }

    private static int inNetworkOrder(int value) {
        return ByteBuffer.wrap(NetlinkMessage.bytes(value)).getInt();
    }

    static byte[] request(int operation) {
        ByteBuffer body =
                ByteBuffer.allocate(CONNECTOR_BYTES + Integer.BYTES).order(ByteOrder.nativeOrder());
        body.putInt(CN_IDX_PROC).putInt(CN_VAL_PROC).putInt(0).putInt(0);
        body.putShort((short) Integer.BYTES).putShort((short) 0).putInt(operation);
        return new NetlinkMessage(Rtnetlink.NLMSG_DONE, 0, body.array()).encode(0);
    }

    /**
     * Waits for the acknowledgement, which the kernel never sends outside the initial PID
     * namespace.
     */
    private static void awaitAck(RawSocket socket) throws SystemCallException {
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        try (Poller poller = Poller.open()) {
            while (System.nanoTime() - deadlineNs < 0) {
                Optional<Datagram> next = socket.receive();
                if (next.isEmpty()) {
                    poller.await(List.of(socket.fd()), TIMEOUT_NS);
                    continue;
                }
                for (NetlinkReply reply : NetlinkReply.parse(next.get().bytes())) {
                    Body body = reply.body();
                    if (body.length() >= EVENT_BYTES && body.intAt(EVENT_OFFSET) == ACK) {
                        int errno = body.intAt(DATA_OFFSET);
                        if (errno != 0) {
                            throw new SystemCallException("process connector", errno);
                        }
                        return;
                    }
                }
            }
        }
        throw new SystemCallException("process connector", SystemCallException.EAGAIN);
    }

    /** Returns the descriptor to poll. */
    public int fd() {
        return socket.fd();
    }

    /** Returns the events received since the last call, without blocking. */
    public List<ProcessEvent> take() throws SystemCallException {
        List<ProcessEvent> events = new ArrayList<>();
        try {
            Optional<Datagram> next = socket.receive();
            while (next.isPresent()) {
                for (NetlinkReply message : NetlinkReply.parse(next.get().bytes())) {
                    event(message.body()).ifPresent(events::add);
                }
                next = socket.receive();
            }
        } catch (SystemCallException e) {
            if (e.errno() != SystemCallException.ENOBUFS) {
                throw e;
            }
            events.add(new ProcessEvent.Lost());
        }
        return events;
    }

    static Optional<ProcessEvent> event(Body body) {
        if (body.length() < EVENT_BYTES) {
            return Optional.empty();
        }
        return switch (body.intAt(EVENT_OFFSET)) {
            case FORK ->
                    body.length() < CHILD_OFFSET + Integer.BYTES
                            ? Optional.empty()
                            : Optional.of(new ProcessEvent.Changed(body.intAt(CHILD_OFFSET)));
            case EXEC, NAME -> Optional.of(new ProcessEvent.Changed(body.intAt(DATA_OFFSET)));
            case EXIT -> Optional.of(new ProcessEvent.Exited(body.intAt(DATA_OFFSET)));
            default -> Optional.empty();
        };
    }

    /**
     * Unsubscribes and closes. Before Linux 6.6 the kernel counts listeners and generates events
     * until each has unsubscribed.
     */
    @Override
    public void close() {
        try {
            socket.send(request(PROC_CN_MCAST_IGNORE), SocketAddresses.netlink(0));
        } catch (SystemCallException e) {
            // Harmless: the kernel only keeps generating events that no process reads.
            return;
        } finally {
            socket.close();
        }
    }
}
