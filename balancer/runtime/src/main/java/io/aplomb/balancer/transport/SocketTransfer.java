package io.aplomb.balancer.transport;

import io.aplomb.balancer.netty.NativeSocket;
import io.aplomb.linux.DescriptorPassing;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Poller;
import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Both ends of HAProxy's {@code _getsocks} protocol, which passes the listening sockets, with their
 * backlogs, to a new process. Blocks, so it must not run on an event loop.
 *
 * <p>The response is the number of sockets, followed by messages with descriptors, each
 * acknowledged with a number. For each socket, a message holds the namespace name and the interface
 * name, each prefixed by a one-byte length, and four unused bytes. Numbers are 32 bits in native
 * byte order.
 */
public final class SocketTransfer {

    /** The runtime socket command that requests the sockets. */
    public static final String COMMAND = "_getsocks";

    /** Descriptors per message; every HAProxy version accepts this many. */
    private static final int BATCH = 252;

    /** Receive buffer size, larger than the names of one batch. */
    private static final int MESSAGE_BYTES = 128 * 1024;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    /** Lowest descriptor number for duplicates, above standard input, output and error. */
    private static final int MIN_DUPLICATE_FD = 3;

    private SocketTransfer() {}

    /**
     * Fetches the sockets of the process behind a {@code stats socket} with {@code expose-fd
     * listeners}.
     */
    public static InheritedSockets fetch(Path runtimeSocket) throws IOException {
        if (!Epoll.isAvailable()) {
            throw new IOException("a socket opened elsewhere needs epoll");
        }
        List<Integer> received = new ArrayList<>();
        NativeSocket socket = NativeSocket.newUnix();
        try {
            if (!Files.exists(runtimeSocket)
                    || !socket.connect(new DomainSocketAddress(runtimeSocket.toString()))) {
                throw new IOException("no process is listening on that socket");
            }
            receiveAll(socket.descriptor(), received);
            return new InheritedSockets(received);
        } catch (IOException failure) {
            closeAll(received);
            throw failure;
        } finally {
            socket.close();
        }
    }

    private static void receiveAll(int socket, List<Integer> received) throws IOException {
        DescriptorPassing.send(
                socket, (COMMAND + "\n").getBytes(StandardCharsets.US_ASCII), List.of());
        byte[] first = receive(socket, Integer.BYTES, received);
        if (first.length < Integer.BYTES) {
            throw new IOException("refused; does its 'stats socket' say 'expose-fd listeners'?");
        }
        int count = ByteBuffer.wrap(first).order(ByteOrder.nativeOrder()).getInt();
        while (received.size() < count) {
            int before = received.size();
            receive(
                    socket,
                    MESSAGE_BYTES,
                    received); // ignored: the names are read from the sockets
            if (received.size() == before) {
                throw new IOException("the answer ends after " + before + " sockets");
            }
            if (received.size() < count) {
                DescriptorPassing.send(socket, number(received.size()), List.of());
            }
        }
    }

    /** Responds to the command, then closes the given descriptors. */
    public static void send(int socket, List<Integer> listening) throws IOException {
        List<Integer> unexpected = new ArrayList<>();
        try {
            DescriptorPassing.send(socket, number(listening.size()), List.of());
            for (int from = 0; from < listening.size(); from += BATCH) {
                List<Integer> batch =
                        listening.subList(from, Math.min(listening.size(), from + BATCH));
                DescriptorPassing.send(socket, names(batch), batch);
                receive(socket, Integer.BYTES, unexpected);
            }
        } finally {
            closeAll(listening);
            closeAll(unexpected);
        }
    }

    private static byte[] names(List<Integer> batch) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int descriptor : batch) {
            byte[] device = InheritedSockets.device(descriptor).getBytes(StandardCharsets.UTF_8);
            out.write(0);
            out.write(device.length);
            out.writeBytes(device);
            out.writeBytes(number(0));
        }
        return out.toByteArray();
    }

    private static byte[] receive(int socket, int limitBytes, List<Integer> descriptors)
            throws IOException {
        try (Poller poller = Poller.open()) {
            if (poller.await(List.of(socket), TIMEOUT_NS).isEmpty()) {
                throw new IOException("no answer");
            }
        }
        return DescriptorPassing.receive(socket, limitBytes, descriptors);
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(value)
                .array();
    }

    /**
     * Duplicates the descriptors of the listeners. The duplicates stay valid after the listeners
     * close.
     */
    public static List<Integer> copies(List<Listener> listeners) throws IOException {
        List<Integer> copies = new ArrayList<>();
        try {
            for (Listener listener : listeners) {
                for (Channel channel : listener.handOver()) {
                    copies.add(copy(channel));
                }
            }
            return copies;
        } catch (IOException refused) {
            closeAll(copies);
            throw refused;
        }
    }

    /** Duplicates descriptors: all of them, or none. */
    public static List<Integer> duplicates(List<Integer> descriptors) throws IOException {
        List<Integer> copies = new ArrayList<>();
        try {
            for (int descriptor : descriptors) {
                copies.add(Descriptors.dupCloseOnExec(descriptor, MIN_DUPLICATE_FD));
            }
            return copies;
        } catch (IOException refused) {
            closeAll(copies);
            throw refused;
        }
    }

    /** Duplicates the descriptor of an open channel. Does not block. */
    public static int copy(Channel channel) throws IOException {
        if (!(channel instanceof UnixChannel unix)) {
            throw new IOException("passing sockets needs epoll");
        }
        return Descriptors.dupCloseOnExec(unix.fd().intValue(), MIN_DUPLICATE_FD);
    }

    /** Closes descriptors. The sockets stay open for any other holder. */
    public static void closeAll(List<Integer> descriptors) {
        descriptors.forEach(Descriptors::release);
    }
}
