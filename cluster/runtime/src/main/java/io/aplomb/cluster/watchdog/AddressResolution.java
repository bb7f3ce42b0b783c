package io.aplomb.cluster.watchdog;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.LeaseTiming;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.Neighbours;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Repeats ARP and neighbour discovery requests for the peers that have just stopped answering.
 *
 * <p>When a link loses its carrier, the kernel forgets its neighbours, and then asks for them only
 * once a second. That would prolong a blackout of two seconds to as much as three, beyond the
 * lease. A separate thread makes the requests, because rtnetlink can block while a driver resets a
 * link. Thread-safe.
 */
final class AddressResolution implements Closeable {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A peer is overdue after this fraction of the silence timeout. */
    private static final int OVERDUE_DIVISOR = 2;

    private final Thread thread =
            ProcessHardening.realTimeThreads("neighbours").newThread(this::run);
    private volatile List<InetSocketAddress> overdue = List.of();
    private volatile boolean closed;

    void start() {
        thread.start();
    }

    /** Selects the peers that are overdue, but whose last grant may still be valid. */
    void update(HeartbeatNetwork network, LeaseStatus status, LeaseTiming timing) {
        boolean wasIdle = overdue.isEmpty();
        overdue =
                network.peers().stream()
                        .filter(peer -> isOverdue(status.peers().get(peer.name()), timing))
                        .flatMap(peer -> peer.addresses().stream())
                        .toList();
        if (wasIdle && !overdue.isEmpty()) {
            LockSupport.unpark(thread);
        }
    }

    private static boolean isOverdue(LeaseStatus.@Nullable Peer peer, LeaseTiming timing) {
        return peer != null
                && peer.silentMs() > timing.silenceMs() / OVERDUE_DIVISOR
                && peer.silentMs() < timing.leaseMs();
    }

    private void run() {
        try (Neighbours neighbours = Neighbours.open()) {
            while (!closed) {
                List<InetSocketAddress> addresses = overdue;
                addresses.forEach(address -> restart(neighbours, address));
                if (addresses.isEmpty()) {
                    LockSupport.park();
                } else {
                    LockSupport.parkNanos(INTERVAL_NS);
                }
            }
        } catch (SystemCallException unavailable) {
            // The kernel's own retransmissions remain.
        }
    }

    private static void restart(Neighbours neighbours, InetSocketAddress address) {
        try {
            neighbours.restartResolution(IpAddress.ofBytes(address.getAddress().getAddress()));
        } catch (SystemCallException refused) {
            // There is no route or no entry yet, or the process lacks CAP_NET_ADMIN.
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
