package io.aplomb.balancer.transport;

import io.aplomb.base.net.IpAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Cache of the addresses of this machine's interfaces. Thread-safe. */
public final class MachineAddresses {

    /**
     * Cache lifetime. Listing the addresses costs more than a request; a moved virtual IP is
     * noticed up to this much later.
     */
    private static final long CACHE_TTL_NS = TimeUnit.SECONDS.toNanos(1);

    private record Listing(Set<IpAddress> addresses, long createdNs) {}

    private static volatile @Nullable Listing last;

    private MachineAddresses() {}

    public static boolean contains(IpAddress address) {
        return address.isLoopback() || current().contains(address.toV6());
    }

    private static Set<IpAddress> current() {
        long nowNs = System.nanoTime();
        Listing listing = last;
        if (listing == null || nowNs - listing.createdNs() > CACHE_TTL_NS) {
            listing = new Listing(list(), nowNs);
            last = listing;
        }
        return listing.addresses();
    }

    private static Set<IpAddress> list() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(each -> IpAddress.ofBytes(each.getAddress()).toV6())
                    .collect(Collectors.toUnmodifiableSet());
        } catch (SocketException none) {
            return Set.of();
        }
    }
}
