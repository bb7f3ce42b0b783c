package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.link.Peer;
import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The non-blocking UDP sockets of the heartbeats. Each of this node's addresses has a receiving
 * socket. Each address of a peer has its own sending socket, because datagrams to a dead machine
 * occupy the send buffer while the kernel waits for an ARP reply. A socket that cannot be bound yet
 * is retried. Not thread-safe.
 */
final class HeartbeatSockets implements Closeable {

    /** Class selector 6, as used by routing protocols (RFC 2474). */
    private static final int NETWORK_CONTROL = 0xc0;

    /** Exceeds a heartbeat in which 32 nodes with names of 255 bytes are suspected. */
    private static final int MAX_DATAGRAM_BYTES = 16_384;

    /** Limit per socket and call, which exceeds what a default receive buffer holds. */
    private static final int MAX_DATAGRAMS = 512;

    private static final long BIND_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Selector selector;
    private final ByteBuffer buffer = ByteBuffer.allocate(MAX_DATAGRAM_BYTES);
    private final Map<InetSocketAddress, DatagramChannel> receivers = new HashMap<>();
    private final Map<Route, DatagramChannel> senders = new HashMap<>();
    private final Map<String, List<Route>> routes = new HashMap<>();
    private List<InetSocketAddress> ownAddresses = List.of();
    private long nextBindNs;

    private record Route(InetAddress source, InetSocketAddress destination) {}

    /**
     * Creates an instance without sockets.
     *
     * @param selector becomes ready when a datagram arrives
     */
    HeartbeatSockets(Selector selector) {
        this.selector = selector;
    }

    /** Sets the addresses. Sockets that are still needed stay open. */
    void update(HeartbeatNetwork network) {
        ownAddresses = network.ownAddresses();
        routes.clear();
        for (Peer peer : network.peers()) {
            List<Route> ofPeer = new ArrayList<>();
            for (int i = 0; i < Math.min(ownAddresses.size(), peer.addresses().size()); i++) {
                ofPeer.add(new Route(ownAddresses.get(i).getAddress(), peer.addresses().get(i)));
            }
            routes.put(peer.name(), ofPeer);
        }
        retain(receivers, ownAddresses);
        retain(senders, routes.values().stream().flatMap(List::stream).toList());
        nextBindNs = 0;
    }

    private static <K> void retain(Map<K, DatagramChannel> channels, List<K> wanted) {
        for (K key : List.copyOf(channels.keySet())) {
            if (!wanted.contains(key)) {
                close(channels.remove(key));
            }
        }
    }

    /** Opens the missing sockets if an attempt is due. */
    void bindMissing(long nowNs) {
        if (nowNs < nextBindNs) {
            return;
        }
        nextBindNs = nowNs + BIND_RETRY_NS;
        ownAddresses.forEach(
                address -> receivers.computeIfAbsent(address, _ -> open(address, true)));
        for (List<Route> ofPeer : routes.values()) {
            for (Route route : ofPeer) {
                senders.computeIfAbsent(
                        route, _ -> open(new InetSocketAddress(route.source(), 0), false));
            }
        }
    }

    private @Nullable DatagramChannel open(InetSocketAddress address, boolean receives) {
        DatagramChannel channel = null;
        try {
            boolean v4 = address.getAddress() instanceof Inet4Address;
            channel =
                    DatagramChannel.open(
                            v4 ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
            channel.setOption(StandardSocketOptions.IP_TOS, NETWORK_CONTROL);
            channel.bind(address).configureBlocking(false);
            if (receives) {
                channel.register(selector, SelectionKey.OP_READ);
            }
            return channel;
        } catch (IOException | UnsupportedOperationException unavailable) {
            close(channel);
            return null;
        }
    }

    /** Sends a datagram to a peer on every network. A failure counts as a lost datagram. */
    void send(String peer, byte[] datagram) {
        send(routes.getOrDefault(peer, List.of()), datagram);
    }

    /** Sends a datagram on the first network only, which is the one that the services use. */
    void sendOnFirstNetwork(String peer, byte[] datagram) {
        List<Route> all = routes.getOrDefault(peer, List.of());
        send(all.subList(0, Math.min(1, all.size())), datagram);
    }

    private void send(List<Route> selected, byte[] datagram) {
        for (Route route : selected) {
            DatagramChannel channel = senders.get(route);
            try {
                if (channel != null) {
                    channel.send(ByteBuffer.wrap(datagram), route.destination());
                }
            } catch (IOException | IllegalArgumentException unreachable) {
                // The other networks may work.
            }
        }
    }

    /**
     * Passes the datagrams that have arrived to a receiver, which must not keep the buffer.
     *
     * @return false if the limit was reached, which indicates a flood
     */
    boolean receive(Consumer<ByteBuffer> receiver) {
        boolean drained = true;
        for (DatagramChannel channel : receivers.values()) {
            drained &= drain(channel, receiver);
        }
        return drained;
    }

    private boolean drain(DatagramChannel channel, Consumer<ByteBuffer> receiver) {
        try {
            for (int i = 0; i < MAX_DATAGRAMS; i++) {
                if (channel.receive(buffer.clear()) == null) {
                    return true;
                }
                receiver.accept(buffer.flip());
            }
            return false;
        } catch (IOException failure) {
            // As with a flood, the caller pauses before it tries again.
            return false;
        }
    }

    private static void close(@Nullable DatagramChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException ignored) {
            // The descriptor is released even if close(2) fails.
        }
    }

    @Override
    public void close() {
        retain(receivers, List.of());
        retain(senders, List.of());
    }
}
