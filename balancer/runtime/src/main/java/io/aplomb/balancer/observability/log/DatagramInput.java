package io.aplomb.balancer.observability.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.balancer.model.EndpointSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receiver for syslog over UDP (RFC 5426), with one message per datagram. The socket is bound on
 * construction and read after {@link #start}.
 */
final class DatagramInput implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DatagramInput.class);

    /** Upper bound on the size of a UDP datagram. */
    private static final int MAX_BYTES = 65_535;

    /** Sockets that were bound before the process dropped privileges. */
    private static final Map<InetSocketAddress, DatagramChannel> RESERVED =
            new ConcurrentHashMap<>();

    private final DatagramChannel channel;
    private volatile Consumer<String> messages = _ -> {};

    DatagramInput(EndpointSpec endpoint) throws IOException {
        InetSocketAddress address = address(endpoint);
        DatagramChannel reserved = RESERVED.remove(address);
        channel = reserved == null ? bind(address) : reserved;
    }

    static void reserve(InetSocketAddress address) throws IOException {
        if (!RESERVED.containsKey(address)) {
            RESERVED.put(address, bind(address));
        }
    }

    private static DatagramChannel bind(InetSocketAddress address) throws IOException {
        DatagramChannel opened = DatagramChannel.open();
        try {
            opened.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            return opened.bind(address);
        } catch (IOException refused) {
            Closing.quietly(opened);
            throw refused;
        }
    }

    static InetSocketAddress address(EndpointSpec endpoint) throws IOException {
        return switch (endpoint) {
            case EndpointSpec.Inet(var address, int port) ->
                    address == null
                            ? new InetSocketAddress(port)
                            : new InetSocketAddress(
                                    InetAddress.getByName(address.toString()), port);
            case EndpointSpec.Host(String name, int port) ->
                    new InetSocketAddress(InetAddress.getByName(name), port);
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ ->
                    throw new IOException("no address for UDP");
        };
    }

    /** Sets the consumer of messages, which receives them without line terminators. */
    void deliverTo(Consumer<String> receiver) {
        messages = receiver;
    }

    void start() {
        Thread.ofPlatform().daemon().name("syslog-udp").start(this::run);
    }

    private void run() {
        ByteBuffer datagram = ByteBuffer.allocate(MAX_BYTES);
        while (channel.isOpen()) {
            try {
                channel.receive(datagram.clear());
                String message = ISO_8859_1.decode(datagram.flip()).toString();
                messages.accept(SyslogFrames.withoutLineEnd(message));
            } catch (ClosedChannelException ended) {
                return;
            } catch (IOException broken) {
                LOG.warn("syslog by UDP: {}", broken.getMessage());
            }
        }
    }

    @Override
    public void close() {
        Closing.quietly(channel);
    }
}
