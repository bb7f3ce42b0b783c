package io.aplomb.vip.node;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.Link;
import io.aplomb.linux.netlink.Network;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VirtualMac;
import io.aplomb.vip.vrrp.wire.Vrrp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The macvlan interface that carries the virtual router's MAC address for {@code use_vmac}. It is
 * created when the base interface appears and removed at shutdown. After a takeover only the
 * switches need to learn a new port; neighbour caches stay valid (RFC 9568 section 7.3). Confined
 * to the protocol thread.
 */
final class VirtualMacLink {

    private static final Logger LOG = LoggerFactory.getLogger(VirtualMacLink.class);

    private final String name;
    private final byte[] mac;

    private VirtualMacLink(String name, byte[] mac) {
        this.name = name;
        this.mac = mac;
    }

    /** Returns the virtual MAC interface of an instance, if one is configured. */
    static Optional<VirtualMacLink> of(Instance instance, @Nullable String name) {
        VirtualMac wanted = instance.virtualMac();
        if (wanted == null || name == null) {
            return Optional.empty();
        }
        return Optional.of(
                new VirtualMacLink(
                        name,
                        wanted.address() == null
                                ? Vrrp.virtualMac(instance.v6(), instance.virtualRouterId())
                                : wanted.address().toArray()));
    }

    String name() {
        return name;
    }

    /**
     * Creates the interface if it does not exist.
     *
     * @return whether it was created, in which case the caller must reload the list of interfaces
     */
    boolean ensure(Network network, List<Link> links, Link base) {
        if (links.stream().anyMatch(link -> link.name().equals(name))) {
            return false;
        }
        try {
            // Disable address generation, because every machine would derive the same link-local
            // address.
            set("ipv6", "default", "addr_gen_mode", "1");
            network.addMacvlan(name, base.index(), mac);
            set("ipv6", "default", "addr_gen_mode", "0");
            // Only the interface that has an address may answer ARP for it, with its own MAC
            // address.
            set("ipv4", name, "arp_ignore", "1");
            set("ipv4", name, "rp_filter", "0");
            set("ipv4", name, "accept_local", "1");
            set("ipv4", base.name(), "arp_ignore", "1");
            set("ipv4", base.name(), "arp_filter", "1");
            return true;
        } catch (SystemCallException e) {
            LOG.error("use_vmac: cannot create {}: {}", name, e.getMessage());
            return false;
        }
    }

    private static void set(String family, String device, String setting, String value) {
        Path file = Path.of("/proc/sys/net", family, "conf", device, setting);
        try {
            Files.writeString(file, value);
        } catch (IOException e) {
            LOG.warn("cannot set {} to {}: {}", file, value, e.getMessage());
        }
    }

    void remove(Network network) {
        try {
            Optional<Link> link = network.link(name);
            if (link.isPresent()) {
                network.removeLink(link.get().index());
            }
        } catch (SystemCallException e) {
            LOG.error("use_vmac: cannot remove {}: {}", name, e.getMessage());
        }
    }
}
