package io.aplomb.vip.node;

import io.aplomb.linux.netlink.Link;
import io.aplomb.vip.model.Instance;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel setting {@code promote_secondaries} on the interfaces of the instances that ask for
 * it. Without it, removing the first IPv4 address of a subnet removes the others too. Not
 * thread-safe.
 */
final class SecondaryPromotion implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SecondaryPromotion.class);

    /**
     * The interfaces that have been handled, by index, because a new one of the same name starts
     * afresh.
     */
    private final Set<Integer> handled = new HashSet<>();

    /** The interfaces on which the setting was off, by index. */
    private final Map<Integer, String> changed = new HashMap<>();

    /** Enables the setting where the routers need it, and restores it elsewhere. */
    void update(List<RunningRouter> routers, List<Link> links) {
        Set<String> names = new HashSet<>();
        for (RunningRouter router : routers) {
            Instance instance = router.instance();
            if (instance.promoteSecondaries()) {
                router.addressLink().ifPresent(link -> names.add(link.name()));
                Stream.concat(instance.addresses().stream(), instance.excludedAddresses().stream())
                        .map(address -> address.interfaceName())
                        .filter(Objects::nonNull)
                        .forEach(names::add);
            }
        }
        for (Link link : links) {
            if (!names.contains(link.name())) {
                handled.remove(link.index());
                if (changed.remove(link.index()) != null) {
                    set(link.name(), "0");
                }
            } else if (handled.add(link.index()) && set(link.name(), "1")) {
                changed.put(link.index(), link.name());
            }
        }
    }

    /** Restores the setting on all interfaces. */
    @Override
    public void close() {
        for (String name : changed.values()) {
            set(name, "0");
        }
    }

    /** Writes the setting, and returns whether that changed it. */
    private static boolean set(String device, String value) {
        Path setting = Path.of("/proc/sys/net/ipv4/conf", device, "promote_secondaries");
        try {
            boolean differs = !Files.readString(setting).startsWith(value);
            if (differs) {
                Files.writeString(setting, value);
            }
            return differs;
        } catch (IOException e) {
            LOG.warn("promote_secondaries: cannot change {}: {}", setting, e.toString());
            return false;
        }
    }
}
