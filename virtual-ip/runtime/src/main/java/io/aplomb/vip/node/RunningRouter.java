package io.aplomb.vip.node;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Link;
import io.aplomb.linux.netlink.Network;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.Transport;
import io.aplomb.vip.model.VirtualMac;
import io.aplomb.vip.report.RouterReport;
import io.aplomb.vip.vrrp.router.State;
import io.aplomb.vip.vrrp.router.VirtualRouter;
import io.aplomb.vip.vrrp.wire.Advert;
import io.aplomb.vip.vrrp.wire.AdvertReader;
import io.aplomb.vip.vrrp.wire.AdvertResult;
import io.aplomb.vip.vrrp.wire.AdvertWriter;
import io.aplomb.vip.vrrp.wire.Datagram;
import io.aplomb.vip.vrrp.wire.Delivery;
import io.aplomb.vip.vrrp.wire.DiscardCounters;
import io.aplomb.vip.vrrp.wire.DiscardReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Virtual router together with its network resources: interface, source address and sockets.
 * Confined to the thread of the {@link VrrpNode}.
 */
final class RunningRouter {

    private static final Logger LOG = LoggerFactory.getLogger(RunningRouter.class);

    private static final long LINK_LOCAL = 0xfe80_0000_0000_0000L;
    private static final long LINK_LOCAL_MASK = 0xffc0_0000_0000_0000L;

    private final VirtualRouter router;
    private final DiscardCounters discards = new DiscardCounters();
    private final Optional<VirtualMacLink> virtualMac;
    private Instance instance;
    private @Nullable Link link;
    private @Nullable Link virtualLink;
    private @Nullable AdvertSocket socket;
    private @Nullable ResignOnCrash resignOnCrash;
    private @Nullable LastAdvert lastAdvert;

    RunningRouter(RouterPlan.Planned planned) {
        this.instance = planned.instance();
        this.router = new VirtualRouter(planned.config());
        this.virtualMac = VirtualMacLink.of(instance, planned.linkName());
    }

    /**
     * Returns whether a reload can keep this router running, which requires the same virtual router
     * on the same interfaces.
     */
    boolean canReloadAs(RouterPlan.Planned next) {
        return router.config().canReloadAs(next.config())
                && Objects.equals(instance.interfaceName(), next.instance().interfaceName())
                && Objects.equals(instance.virtualMac(), next.instance().virtualMac())
                && virtualMac
                        .map(VirtualMacLink::name)
                        .equals(Optional.ofNullable(next.linkName()));
    }

    RouterReport report() {
        return new RouterReport(
                instance,
                router.config(),
                router.status(),
                discards.snapshot(),
                socket == null ? null : socket.source(),
                virtualMac.map(VirtualMacLink::name).orElse(null));
    }

    /** Replaces the instance configuration. The state machine is updated separately by an event. */
    void reconfigure(Instance next) {
        instance = next;
    }

    Instance instance() {
        return instance;
    }

    String name() {
        return instance.name();
    }

    VirtualRouter router() {
        return router;
    }

    /** Returns the interface for the virtual addresses, if it exists. */
    Optional<Link> addressLink() {
        return Optional.ofNullable(virtualMac.isPresent() ? virtualLink : link);
    }

    Optional<AdvertSocket> socket() {
        return Optional.ofNullable(socket);
    }

    boolean isUp() {
        return !instance.trackInterface()
                || instance.interfaceName() == null
                || (link != null && link.up() && link.running());
    }

    /** Updates the router's interfaces from the current list. */
    void updateLinks(List<Link> links) {
        link = named(links, instance.interfaceName());
        virtualLink = virtualMac.map(each -> named(links, each.name())).orElse(null);
    }

    private static @Nullable Link named(List<Link> links, @Nullable String name) {
        return links.stream().filter(link -> link.name().equals(name)).findFirst().orElse(null);
    }

    /** Creates the virtual MAC interface if it is missing, and returns whether it did. */
    boolean ensureVirtualLink(Network network, List<Link> links) {
        Link base = link;
        return base != null
                && virtualMac.isPresent()
                && virtualMac.get().ensure(network, links, base);
    }

    void removeVirtualLink(Network network) {
        virtualMac.ifPresent(each -> each.remove(network));
    }

    /**
     * Returns the interface for adverts. Multicast uses the virtual MAC interface, so that switches
     * learn its address; unicast uses the base interface, as in keepalived.
     */
    private @Nullable Link advertLink() {
        VirtualMac configured = instance.virtualMac();
        boolean useBase = configured == null || configured.advertsFromBase() || !isMulticast();
        return useBase ? link : virtualLink;
    }

    private boolean isMulticast() {
        return router.config().wire().delivery() instanceof Delivery.Multicast;
    }

    /**
     * Returns the source address for adverts: the configured one, or else the first address of the
     * base interface. Returns null if there is none.
     */
    @Nullable IpAddress source(List<InterfaceAddress> addresses) {
        if (virtualMac.isPresent() && advertLink() == null) {
            return null;
        }
        IpAddress configured = instance.sourceAddress();
        for (InterfaceAddress address : addresses) {
            IpAddress ip = address.address().ip();
            boolean ours = address.protocol() == HeldAddresses.PROTOCOL;
            if (configured == null ? !ours && fits(address) : ip.equals(configured)) {
                return ip;
            }
        }
        return null;
    }

    private boolean fits(InterfaceAddress address) {
        IpAddress ip = address.address().ip();
        boolean onLink = link != null && address.linkIndex() == link.index();
        boolean scope = !ip.v6() || (ip.high() & LINK_LOCAL_MASK) == LINK_LOCAL;
        return onLink && ip.v6() == instance.v6() && scope;
    }

    /** Opens the sockets for a source address, or closes them if it is null. */
    void bindSource(@Nullable IpAddress source) {
        AdvertSocket open = socket;
        AdvertPath wanted = source == null ? null : path(source);
        if (open != null && open.path().equals(wanted)) {
            return;
        }
        close();
        if (wanted == null) {
            return;
        }
        try {
            socket = AdvertSocket.open(wanted);
            resignOnCrash =
                    ResignOnCrash.open(
                            wanted,
                            router.config().wire().sendChecksum(),
                            router.state() == State.MASTER);
        } catch (SystemCallException e) {
            LOG.error("{}: cannot send adverts from {}: {}", name(), source, e.getMessage());
        }
    }

    private AdvertPath path(IpAddress source) {
        Link present = advertLink();
        Delivery delivery = router.config().wire().delivery();
        return new AdvertPath(
                present == null ? "" : present.name(),
                present == null ? 0 : present.index(),
                router.config().vrid(),
                source,
                !Objects.equals(present, link),
                delivery instanceof Delivery.Multicast(IpAddress group) ? group : IpAddress.v4(0),
                delivery instanceof Delivery.Unicast unicast
                        ? unicast.peers().stream().map(Delivery.Peer::address).toList()
                        : List.of(),
                instance.transport() instanceof Transport.Unicast configured
                        ? configured.ttl()
                        : 0);
    }

    /** Sends an advert to every destination, even if some are unreachable. */
    void send(Advert advert) {
        AdvertSocket open = socket;
        if (open == null) {
            return;
        }
        for (IpAddress destination : open.path().destinations()) {
            byte[] bytes =
                    AdvertWriter.write(
                            advert,
                            open.source(),
                            destination,
                            router.config().wire().sendChecksum());
            try {
                open.send(bytes, destination);
            } catch (SystemCallException e) {
                LOG.debug("{}: advert to {}: {}", name(), destination, e.getMessage());
            }
        }
        if (resignOnCrash != null) {
            resignOnCrash.sent(advert);
        }
    }

    /** Records a state change. */
    void entered(State state) {
        if (resignOnCrash != null) {
            resignOnCrash.entered(state);
        }
    }

    /** Returns the next valid advert, if one is pending, and counts the invalid ones. */
    Optional<ReceivedAdvert> receive() throws SystemCallException {
        AdvertSocket open = socket;
        while (open != null) {
            Optional<AdvertSocket.Packet> next = open.receive();
            if (next.isEmpty()) {
                return Optional.empty();
            }
            AdvertSocket.Packet packet = next.get();
            Datagram datagram =
                    new Datagram(
                            packet.source(),
                            packet.destination(),
                            Math.max(0, packet.ttl()),
                            packet.payload());
            switch (AdvertReader.read(datagram, router.config().policy(open.source()))) {
                case AdvertResult.Accepted accepted -> {
                    lastAdvert =
                            new LastAdvert(
                                    packet.source(),
                                    accepted.advert().priority(),
                                    System.nanoTime());
                    return Optional.of(new ReceivedAdvert(accepted.advert(), packet.source()));
                }
                case AdvertResult.Discarded(DiscardReason reason, String detail) -> {
                    discards.count(reason);
                    LOG.debug("{}: advert discarded: {}: {}", name(), reason, detail);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the last advert from another router, or null if there was none. */
    @Nullable LastAdvert lastAdvert() {
        return lastAdvert;
    }

    void forgetLastAdvert() {
        lastAdvert = null;
    }

    /** Details about the previous Master, for the timeline. */
    record LastAdvert(IpAddress sender, int priority, long receivedNs) {}

    /** Valid advert with its sender. */
    record ReceivedAdvert(Advert advert, IpAddress sender) {}

    void close() {
        if (socket != null) {
            socket.close();
            socket = null;
        }
        if (resignOnCrash != null) {
            resignOnCrash.close();
            resignOnCrash = null;
        }
    }
}
