package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Effect;
import io.aplomb.cluster.controller.LapsePolicy;
import io.aplomb.cluster.controller.LeaseBeat;
import io.aplomb.cluster.controller.Leases;
import io.aplomb.cluster.heartbeat.BeatPayload;
import io.aplomb.cluster.watchdog.Guard;
import java.util.concurrent.locks.ReentrantLock;

/** Maintains this node's lease. Requests and grants travel in heartbeat payloads, and every change is passed to the lease watchdog. <p>Thread-safe. The lock is held only briefly. */
final class LeaseKeeper implements BeatPayload {
    private final ReentrantLock lock = new ReentrantLock();
    private final Leases leases;
    private final LeaseFile file;
    private final Guard guard;
    private final Runnable wake;
    private LapsePolicy policy = LapsePolicy.STOP;
    private boolean held;
    private volatile long untilNs;

    /** Creates an instance. @param file the persisted maximum grant duration @param wake called when the lease is acquired; must not block */
    LeaseKeeper(String self, LeaseFile file, Guard guard, Runnable wake) {
        this.file = file;
        int longest = file.longestMs();
        this.leases = new Leases(self, longest, longest, System.nanoTime());
        this.guard = guard;
        this.wake = wake;
        this.untilNs = System.nanoTime() - 1;
    }

    /** Change of the lease since the last poll. */
    enum Change {
        NONE,
        HELD,
        LAPSED
    }

    /** Checks the lease and returns how it has changed. Called on the controller thread. */
    Change look() {
        file.look(System.nanoTime());
        lock.lock();
        try {
            boolean now = renew() - System.nanoTime() > 0;
            if (now == held) {
                return Change.NONE;
            }
            held = now;
            return now ? Change.HELD : Change.LAPSED;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the remaining duration of the lease, which is negative if there is none. */
    long leftNs() {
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

    void policy(LapsePolicy changed) {
        lock.lock();
        try {
            policy = changed;
            guard.lease(untilNs, policy);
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
            return leases.beat(peer, System.nanoTime()).encode();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void incoming(String peer, byte[] bytes) {
        LeaseBeat beat = LeaseBeat.decode(bytes);
        if (beat == null) {
            return;
        }
        boolean fresh;
        lock.lock();
        try {
            leases.received(peer, beat, System.nanoTime());
            fresh = renew() - System.nanoTime() > 0 && !held;
        } finally {
            lock.unlock();
        }
        if (fresh) {
            wake.run();
        }
    }

    private long renew() {
        long now = leases.leaseUntilNs(System.nanoTime());
        if (now != untilNs) {
            untilNs = now;
            guard.lease(now, policy);
        }
        return now;
    }
}
