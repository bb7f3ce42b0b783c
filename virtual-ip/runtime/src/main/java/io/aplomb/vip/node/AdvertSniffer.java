package io.aplomb.vip.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.Poller;
import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SystemCallException;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.Transport;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.vrrp.wire.AdvertReader;
import io.aplomb.vip.vrrp.wire.AdvertResult;
import io.aplomb.vip.vrrp.wire.Datagram;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sniffer that listens for a limited time for adverts with any VRID on a configuration's
 * interfaces, and reports whether the local instances would accept them. IPv4 only. Requires
 * CAP_NET_RAW.
 */
public final class AdvertSniffer {
    private static final int AF_INET = 2;
    private static final int SOL_SOCKET = 1;
    private static final int SO_BINDTODEVICE = 25;
    private static final int IPPROTO_IP = 0;
    private static final int IP_ADD_MEMBERSHIP = 35;
    private static final int IP_MREQN_BYTES = 12;
    private static final int COUNT_OFFSET = 3;
    private static final int ADDRESSES_OFFSET = 8;
    private static final int PRIORITY_OFFSET = 2;
    private static final int IPV4_BYTES = 4;

    /**
     * Maximum number of packets to process, far more than a normal network carries in a few
     * seconds.
     */
    private static final int MAX_ADVERTS = 1000;

    private final String interfaceName;
    private final RawSocket socket;

    private AdvertSniffer(String interfaceName, RawSocket socket) {
        this.interfaceName = interfaceName;
        this.socket = socket;
    }

    /**
     * Advert observed from another machine, reported once per sender and VRID.
     *
     * @param discardReason the reason why the local instance with this VRID would discard it; empty
     *     if it would accept it or no such instance exists
     */
    public record ObservedAdvert(
            String interfaceName,
            IpAddress source,
            int virtualRouterId,
            int priority,
            List<IpAddress> addresses,
            String discardReason) {
        public ObservedAdvert {
            addresses = List.copyOf(addresses);
        }
    }

    /** Listens for the given duration and returns the observed adverts. */
    public static List<ObservedAdvert> listen(VrrpConfig config, Duration time)
            throws SystemCallException, SocketException {
        List<AdvertSniffer> sniffers = new ArrayList<>();
        try (Poller poller = Poller.open()) {
            for (String name : interfaces(config)) {
                NetworkInterface networkInterface = NetworkInterface.getByName(name);
                if (networkInterface != null) {
                    sniffers.add(open(networkInterface, groups(config, name)));
                }
            }
            return sniffers.isEmpty() ? List.of() : listen(sniffers, poller, config, time);
        } finally {
            sniffers.forEach(sniffer -> sniffer.socket.close());
        }
    }

    private static Set<String> interfaces(VrrpConfig config) {
        Set<String> names = new HashSet<>();
        for (Instance instance : config.instances()) {
            if (instance.interfaceName() != null && !instance.v6()) {
                names.add(instance.interfaceName());
            }
        }
        return names;
    }

    private static Set<IpAddress> groups(VrrpConfig config, String name) {
        Set<IpAddress> groups = new HashSet<>();
        for (Instance instance : config.instances()) {
            if (name.equals(instance.interfaceName())
                    && instance.transport() instanceof Transport.Multicast(var group)
                    && !group.v6()) {
                groups.add(group);
            }
        }
        return groups;
    }

    private static AdvertSniffer open(NetworkInterface networkInterface, Set<IpAddress> groups)
            throws SystemCallException {
        RawSocket socket = RawSocket.open(AF_INET, RawSocket.SOCK_RAW, AdvertSocket.PROTOCOL_VRRP);
        try {
            for (IpAddress group : groups) {
                byte[] membership = new byte[IP_MREQN_BYTES];
                ByteBuffer.wrap(membership)
                        .order(ByteOrder.nativeOrder())
                        .put(group.toBytes())
                        .putInt(0)
                        .putInt(networkInterface.getIndex());
                socket.option(IPPROTO_IP, IP_ADD_MEMBERSHIP, membership);
            }
            socket.option(
                    SOL_SOCKET,
                    SO_BINDTODEVICE,
                    (networkInterface.getName() + '\0').getBytes(UTF_8));
            return new AdvertSniffer(networkInterface.getName(), socket);
        } catch (SystemCallException e) {
            socket.close();
            throw e;
        }
    }

    private static List<ObservedAdvert> listen(
            List<AdvertSniffer> sniffers, Poller poller, VrrpConfig config, Duration time)
            throws SystemCallException, SocketException {
        Set<IpAddress> own = ownAddresses();
        Set<String> known = new HashSet<>();
        List<ObservedAdvert> all = new ArrayList<>();
        List<Integer> descriptors = sniffers.stream().map(sniffer -> sniffer.socket.fd()).toList();
        long endNs = System.nanoTime() + time.toNanos();
        for (int adverts = 0; adverts < MAX_ADVERTS; ) {
            long leftNs = endNs - System.nanoTime();
            if (leftNs <= 0) {
                break;
            }
            List<Integer> ready = poller.await(descriptors, leftNs);
            for (AdvertSniffer sniffer : sniffers) {
                if (ready.contains(sniffer.socket.fd())) {
                    Optional<ObservedAdvert> observed = sniffer.receive(config, own);
                    adverts++;
                    observed.filter(each -> known.add(each.source() + " " + each.virtualRouterId()))
                            .ifPresent(all::add);
                }
            }
        }
        return all;
    }

    private Optional<ObservedAdvert> receive(VrrpConfig config, Set<IpAddress> own)
            throws SystemCallException {
        Optional<io.aplomb.linux.Datagram> packet = socket.receive();
        if (packet.isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = packet.get().bytes();
        Datagram datagram = Datagram.ofIpv4Packet(bytes, bytes.length);
        if (datagram == null
                || own.contains(datagram.source())
                || datagram.payload().length < ADDRESSES_OFFSET) {
            return Optional.empty();
        }
        return Optional.of(
                new ObservedAdvert(
                        interfaceName,
                        datagram.source(),
                        datagram.vrid(),
                        datagram.payload()[PRIORITY_OFFSET] & 0xFF,
                        addresses(datagram.payload()),
                        discardReason(config, datagram)));
    }

    private String discardReason(VrrpConfig config, Datagram datagram) {
        for (Instance instance : config.instances()) {
            if (instance.virtualRouterId() == datagram.vrid()
                    && interfaceName.equals(instance.interfaceName())
                    && !instance.v6()) {
                AdvertResult result =
                        AdvertReader.read(
                                datagram, RouterConfigs.of(config, instance, false).policy(null));
                if (result instanceof AdvertResult.Discarded(var reason, var detail)) {
                    return reason.label() + ": " + detail;
                }
            }
        }
        return "";
    }

    private static List<IpAddress> addresses(byte[] payload) {
        List<IpAddress> addresses = new ArrayList<>();
        int count = payload[COUNT_OFFSET] & 0xFF;
        for (int i = 0; i < count; i++) {
            int at = ADDRESSES_OFFSET + i * IPV4_BYTES;
            if (at + IPV4_BYTES > payload.length) {
                break;
            }
            addresses.add(IpAddress.v4(ByteBuffer.wrap(payload).getInt(at)));
        }
        return addresses;
    }

    private static Set<IpAddress> ownAddresses() throws SocketException {
        Set<IpAddress> own = new HashSet<>();
        NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .forEach(each -> own.add(IpAddress.ofBytes(each.getAddress())));
        return own;
    }
}
