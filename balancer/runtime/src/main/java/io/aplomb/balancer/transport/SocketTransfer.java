package io.aplomb.balancer.transport;

import io.aplomb.linux.DescriptorPassing;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Poller;
import io.aplomb.linux.SystemCallException;
import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both ends of HAProxy's {@code _getsocks}, by which a new process gets the listening sockets of a
 * former one, and with them the connections that wait in the kernel. Blocks: not for event loops.
 *
 * <p>The answer is the number of sockets, then messages with descriptors, each acknowledged by a
 * number. For each socket a message has the names of its namespace and its interface, each after
 * its length in one octet, and four unused octets. Numbers have 32 bits in the machine's order.
 */
public final class SocketTransfer {

    /** The line that asks for them on a runtime socket. */
    public static final String COMMAND = "_getsocks";

    private static final Logger LOG = LoggerFactory.getLogger(SocketTransfer.class);

    /** Descriptors in a message; every HAProxy has room for so many. */
    private static final int BATCH = 252;

    /** More than the names of a batch take. */
    private static final int MESSAGE_BYTES = 128 * 1024;

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

    /** Above standard input, output and error. */
    private static final int LOWEST_COPY = 3;

    private SocketTransfer() {}

    /** Asks the process behind a {@code stats socket} with {@code expose-fd listeners}. */
    public static InheritedSockets fetch(Path runtimeSocket) throws IOException {
        if (!Epoll.isAvailable()) {
            throw new IOException("a socket opened elsewhere needs epoll");
        }
        List<Integer> received = new ArrayList<>();
        Socket socket = Socket.newSocketDomain();
        try {
            if (!Files.exists(runtimeSocket)
                    || !socket.connect(new DomainSocketAddress(runtimeSocket.toString()))) {
                throw new IOException("nobody listens there");
            }
            receiveAll(socket.intValue(), received);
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
            byte[] _ =
                    receive(
                            socket,
                            MESSAGE_BYTES,
                            received); // the sockets tell their names themselves
            if (received.size() == before) {
                throw new IOException("the answer ends after " + before + " sockets");
            }
            if (received.size() < count) {
                DescriptorPassing.send(socket, number(received.size()), List.of());
            }
        }
    }

    /** Answers the command, then closes the descriptors that were to be sent. */
    public static void send(int socket, List<Integer> listening) throws IOException {
        List<Integer> unasked = new ArrayList<>();
        try {
            DescriptorPassing.send(socket, number(listening.size()), List.of());
            for (int from = 0; from < listening.size(); from += BATCH) {
                List<Integer> batch =
                        listening.subList(from, Math.min(listening.size(), from + BATCH));
                DescriptorPassing.send(socket, names(batch), batch);
                byte[] _ = receive(socket, Integer.BYTES, unasked);
            }
        } finally {
            closeAll(listening);
            closeAll(unasked);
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
            if (poller.await(List.of(socket), PATIENCE_NS).isEmpty()) {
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

    /** Descriptors of the sockets of listeners, which stay valid whatever becomes of those. */
    public static List<Integer> copies(List<Listener> listeners) throws IOException {
        List<Integer> copies = new ArrayList<>();
        try {
            for (Listener listener : listeners) {
                for (Channel channel : listener.passOn()) {
                    copies.add(copy(channel));
                }
            }
            return copies;
        } catch (IOException refused) {
            closeAll(copies);
            throw refused;
        }
    }

    /** The same of one channel that is open; does not block. */
    public static int copy(Channel channel) throws IOException {
        if (!(channel instanceof UnixChannel unix)) {
            throw new IOException("passing sockets needs epoll");
        }
        return Descriptors.dupCloseOnExec(unix.fd().intValue(), LOWEST_COPY);
    }

    /** Closes descriptors; the sockets live on in whoever else has them. */
    public static void closeAll(List<Integer> descriptors) {
        for (int descriptor : descriptors) {
            try {
                Descriptors.close(descriptor);
            } catch (SystemCallException gone) {
                LOG.debug("descriptor {}", descriptor, gone);
            }
        }
    }
}
