package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.netty.NativeSocket;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Namespaces;
import io.netty.channel.ChannelException;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sockets received from a previous process, or bound by a supervisor, held until bind lines claim
 * them. Not thread-safe.
 */
public final class InheritedSockets implements AutoCloseable {

    // Linux: <asm-generic/socket.h>, <netinet/in.h>, <net/if.h>.
    private static final int SOL_SOCKET = 1;
    private static final int SO_BINDTODEVICE = 25;
    private static final int SO_NETNS_COOKIE = 71;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_V6ONLY = 26;
    private static final int INTERFACE_NAME_BYTES = 16;

    private final Map<Name, List<Integer>> byName = new HashMap<>();

    private final Map<String, List<Integer>> byLine = new HashMap<>();
    private boolean supervised;

    /** The socket properties that cannot change after binding. */
    private record Name(SocketAddress address, String device, boolean v6Only, long network) {
        static Name ofUnix(String path) {
            return new Name(new DomainSocketAddress(path), "", false, 0);
        }
    }

    private InheritedSockets() {}

    /** Takes ownership of the listening sockets of a previous process. */
    public InheritedSockets(List<Integer> descriptors) throws IOException {
        long ownNetwork = network(null);
        List<Integer> unusable = new ArrayList<>();
        for (int descriptor : descriptors) {
            if (Descriptors.isListening(descriptor)
                    && (Descriptors.family(descriptor) != Descriptors.Family.UNIX
                            || networkOf(descriptor) == ownNetwork)) {
                byName.computeIfAbsent(nameOf(descriptor), _ -> new ArrayList<>()).add(descriptor);
            } else {
                unusable.add(descriptor);
            }
        }
        SocketTransfer.closeAll(unusable);
    }

    /** Returns an empty set, for a process without a predecessor. */
    public static InheritedSockets none() {
        return new InheritedSockets();
    }

    /** Wraps descriptors from {@link BoundSockets}, keyed by the names of their bind lines. */
    public static InheritedSockets bound(Map<String, List<Integer>> descriptors) {
        InheritedSockets sockets = new InheritedSockets();
        sockets.byLine.putAll(descriptors);
        sockets.supervised = true;
        return sockets;
    }

    /** Returns whether a supervisor bound the sockets, and so manages their files. */
    boolean isSupervised() {
        return supervised;
    }

    /**
     * Returns the cookie of an {@code ip netns} namespace, or of this process's namespace for null.
     */
    private static long network(@Nullable String namespace) throws IOException {
        NativeSocket probe =
                namespace == null
                        ? NativeSocket.newUnix()
                        : Namespaces.inNetwork(namespace, NativeSocket::newUnix);
        try {
            return networkOf(probe.descriptor());
        } finally {
            probe.close();
        }
    }

    /**
     * Returns a socket's namespace cookie, which distinguishes namespaces with equal addresses; 0
     * before Linux 5.14.
     */
    private static long networkOf(int descriptor) {
        ByteBuffer cookie = ByteBuffer.allocateDirect(Long.BYTES);
        try {
            NativeSocket.of(descriptor).readOption(SOL_SOCKET, SO_NETNS_COOKIE, cookie);
            return cookie.getLong(0);
        } catch (IOException | ChannelException unknown) {
            return 0;
        }
    }

    private static Name nameOf(int descriptor) throws IOException {
        Descriptors.Family family = Descriptors.family(descriptor);
        if (family == Descriptors.Family.UNIX) {
            // Both HAProxy and Aplomb bind to a temporary path and then rename it.
            return Name.ofUnix(
                    Descriptors.unixName(descriptor).replaceFirst("\\.[0-9]+\\.tmp$", ""));
        }
        NativeSocket socket = NativeSocket.of(descriptor);
        return new Name(
                socket.localAddress(),
                device(descriptor),
                family == Descriptors.Family.INET6
                        && socket.intOption(IPPROTO_IPV6, IPV6_V6ONLY) != 0,
                networkOf(descriptor));
    }

    /** Returns the interface to which a socket is bound, or an empty string. */
    static String device(int descriptor) throws IOException {
        ByteBuffer name = ByteBuffer.allocateDirect(INTERFACE_NAME_BYTES);
        NativeSocket.of(descriptor).readOption(SOL_SOCKET, SO_BINDTODEVICE, name);
        return StandardCharsets.UTF_8.decode(name.clear()).toString().replace("\0", "");
    }

    /** Removes and returns the descriptors that match a bind line. The caller takes ownership. */
    List<Integer> take(Bind bind, Transport transport) throws IOException {
        if (supervised) {
            return Objects.requireNonNullElse(byLine.remove(BoundSockets.name(bind)), List.of());
        }
        if (byName.isEmpty()) {
            return List.of();
        }
        long network = network(bind.options().namespace());
        if (network == 0 && bind.options().namespace() != null) {
            return List.of();
        }
        Name name =
                switch (bind.endpoint()) {
                    case EndpointSpec.Unix(String path) -> Name.ofUnix(path);
                    case EndpointSpec.AbstractUnix(String text) -> Name.ofUnix("\0" + text);
                    case EndpointSpec.Descriptor _ -> null;
                    case EndpointSpec.Inet _, EndpointSpec.Host _ -> {
                        SocketAddress address = Addresses.socketAddress(bind.endpoint(), transport);
                        yield new Name(
                                address,
                                Objects.requireNonNullElse(bind.networkInterface(), ""),
                                Addresses.isV6(address) && bind.v6Only(),
                                network);
                    }
                };
        return Objects.requireNonNullElse(byName.remove(name), List.of());
    }

    /** Closes the sockets that no bind line claimed. */
    @Override
    public void close() {
        byName.values().forEach(SocketTransfer::closeAll);
        byName.clear();
        byLine.values().forEach(SocketTransfer::closeAll);
        byLine.clear();
    }
}
