package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Effect;
import io.aplomb.cluster.controller.LeaseHeartbeat;
import io.aplomb.cluster.controller.Leases;
import io.aplomb.cluster.heartbeat.HeartbeatPayload;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Maintains this node's lease. Requests and grants travel in heartbeat payloads, and every change
 * is passed to the lease watchdog.
 *
 * <p>Thread-safe. The lock is held only briefly.
 */
final class NodeLease implements HeartbeatPayload {
    private final ReentrantLock lock = new ReentrantLock();
    private final Leases leases;
    private final LeaseFile file;
    private final LeaseWatchdog watchdog;
    private final Runnable wake;
    private LeaseExpiryPolicy policy = LeaseExpiryPolicy.STOP;
    private boolean held;
    private volatile long untilNs;

    /**
     * Creates an instance.
     *
     * @param file the persisted maximum grant duration
     * @param wake called when the lease is acquired; must not block
     */
    NodeLease(String self, LeaseFile file, LeaseWatchdog watchdog, Runnable wake) {
        this.file = file;
        int longest = file.longestMs();
        this.leases = new Leases(self, longest, longest, System.nanoTime());
        this.watchdog = watchdog;
        this.wake = wake;
        this.untilNs = System.nanoTime() - 1;
    }

    /** Change of the lease since the last poll. */
    enum LeaseChange {
        NONE,
        HELD,
        LAPSED
    }

    /** Checks the lease and returns how it has changed. Called on the controller thread. */
    LeaseChange poll() {
        file.poll(System.nanoTime());
        lock.lock();
        try {
            boolean now = renew() - System.nanoTime() > 0;
            if (now == held) {
                return LeaseChange.NONE;
            }
            held = now;
            return now ? LeaseChange.HELD : LeaseChange.LAPSED;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the remaining duration of the lease, which is negative if there is none. */
    long remainingNs() {
        return untilNs - System.nanoTime();
    }

    /** Applies new voters and lease settings. Called on the controller thread. */
    void update(Effect.UpdateLeases change) {
        int leaseMs = file.use(change.leaseMs(), System.nanoTime());
        lock.lock();
        try {
            leases.update(change.voters(), change.joined(), change.open(), leaseMs);
            long _ = renew();
        } finally {
            lock.unlock();
        }
    }

    void policy(LeaseExpiryPolicy changed) {
        lock.lock();
        try {
            policy = changed;
            watchdog.lease(untilNs, policy);
        } finally {
            lock.unlock();
        }
    }

    long remainingMs(String node) {
        lock.lock();
        try {
            return leases.remainingMs(node, System.nanoTime());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public byte[] outgoing(String peer) {
        lock.lock();
        try {
            return leases.heartbeat(peer, System.nanoTime()).encode();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void incoming(String peer, byte[] bytes) {
        LeaseHeartbeat message = LeaseHeartbeat.decode(bytes);
        if (message == null) {
            return;
        }
        boolean acquired;
        lock.lock();
        try {
            leases.received(peer, message, System.nanoTime());
            acquired = renew() - System.nanoTime() > 0 && !held;
        } finally {
            lock.unlock();
        }
        if (acquired) {
            wake.run();
        }
    }

    private long renew() {
        long now = leases.leaseUntilNs(System.nanoTime());
        if (now != untilNs) {
            untilNs = now;
            watchdog.lease(now, policy);
        }
        return now;
    }
}
