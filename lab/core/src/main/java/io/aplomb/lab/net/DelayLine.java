package io.aplomb.lab.net;

import io.aplomb.base.Check;
import io.aplomb.linux.Datagram;
import io.aplomb.linux.Poller;
import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Forwards frames between two interfaces with a fixed delay, using packet(7) sockets. It replaces
 * netem, which not every kernel provides.
 */
final class DelayLine implements AutoCloseable {
    private static final int SOL_PACKET = 263;
    private static final int PACKET_VNET_HDR = 15;
    private static final int PACKET_IGNORE_OUTGOING = 23;
    private static final int ETH_P_ALL = 3;

    /** Queue limit per direction; further frames are dropped, as by a switch with a full buffer. */
    private static final int QUEUE_FRAMES = 4_096;

    private record DelayedFrame(byte[] frame, long dueNs) {}

    /** One interface, with the queue of frames received on it. */
    private record End(RawSocket socket, byte[] address, Queue<DelayedFrame> waiting) {}

    private final End left;
    private final End right;
    private final long delayNs;
    private final Poller poller;
    private final Thread forwarder;
    private volatile boolean closed;

    private DelayLine(End left, End right, Duration delay, Poller poller) {
        this.left = left;
        this.right = right;
        this.delayNs = delay.toNanos();
        this.poller = poller;
        this.forwarder =
                Thread.ofPlatform().daemon().name("slow-wire").unstarted(this::forwardLoop);
    }

    /**
     * Starts forwarding. The calling thread must be in the namespace of both interfaces.
     *
     * @throws SystemCallException EPERM without CAP_NET_RAW
     */
    static DelayLine between(String left, String right, Duration delay) throws IOException {
        End one = open(left);
        DelayLine wire = new DelayLine(one, open(right), delay, Poller.open());
        wire.forwarder.start();
        return wire;
    }

    private static End open(String name) throws IOException {
        int index;
        try (Network network = Network.open()) {
            index = Check.present(network.link(name).orElse(null), name).index();
        }
        RawSocket socket = RawSocket.open(SocketAddresses.AF_PACKET, RawSocket.SOCK_RAW, 0);
        // Preserve the checksum and segmentation offload information of each frame.
        socket.option(SOL_PACKET, PACKET_VNET_HDR, 1);
        socket.option(SOL_PACKET, PACKET_IGNORE_OUTGOING, 1);
        socket.bind(SocketAddresses.packet(index, ETH_P_ALL, new byte[0]));
        return new End(
                socket, SocketAddresses.packet(index, ETH_P_ALL, new byte[6]), new ArrayDeque<>());
    }

    private void forwardLoop() {
        List<Integer> descriptors = List.of(left.socket().fd(), right.socket().fd());
        while (!closed) {
            try {
                poller.await(descriptors, waitNs());
                receive(left);
                receive(right);
                sendDue(left, right);
                sendDue(right, left);
            } catch (SystemCallException down) {
                // The link is down, so frames in transit are lost.
                left.waiting().clear();
                right.waiting().clear();
            }
        }
        left.socket().close();
        right.socket().close();
        poller.close();
    }

    /** Returns the time until the next frame is due, or -1 if none is queued. */
    private long waitNs() {
        long soonest = Long.MAX_VALUE;
        for (End end : List.of(left, right)) {
            DelayedFrame next = end.waiting().peek();
            if (next != null) {
                soonest = Math.min(soonest, Math.max(0, next.dueNs() - System.nanoTime()));
            }
        }
        return soonest == Long.MAX_VALUE ? -1 : soonest;
    }

    private void receive(End end) throws SystemCallException {
        for (int i = 0; i < QUEUE_FRAMES; i++) {
            Optional<Datagram> frame = end.socket().receive();
            if (frame.isEmpty()) {
                return;
            }
            if (end.waiting().size() < QUEUE_FRAMES) {
                end.waiting()
                        .add(new DelayedFrame(frame.get().bytes(), System.nanoTime() + delayNs));
            }
        }
    }

    private static void sendDue(End from, End to) throws SystemCallException {
        for (DelayedFrame next = from.waiting().peek();
                next != null && next.dueNs() <= System.nanoTime();
                next = from.waiting().peek()) {
            from.waiting().remove();
            to.socket().send(next.frame(), to.address());
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        poller.wake();
    }
}
